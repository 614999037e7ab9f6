unit:
  kind: predict-run
  claims: [000-07, 003-15]
  experiment: goal-one-node
  options: [two, one, chosen]
  right: one
  misconceptions: { two: containers-are-placed, chosen: containers-are-placed }

docker:
  kind: predict-output
  claims: [001-05]
  experiment: goal-runtime
  options: [docker, runc, containerd]
  right: containerd
  misconceptions: { docker: docker-below, runc: docker-below }

who-replaces:
  claims: [001-13, 000-02]
  experiment: goal-who-replaces
  options: [controller, kubelet, scheduler]
  right: controller
  misconceptions: { kubelet: kubelet-recreates, scheduler: controllers-place-pods }

new-uid:
  kind: predict-run
  claims: [001-13]
  experiment: goal-new-uid
  options: [same, new, gone]
  right: new
  misconceptions: { same: the-same-pod-comes-back, gone: somebody-restores-everything }

heal-or-scale:
  claims: [000-05, 001-13]
  experiment: goal-wish-unchanged
  options: [heal, scale, roll-out]
  right: heal
  misconceptions: { scale: healing-is-scaling, roll-out: rollout-is-scaling }

dead-node:
  kind: predict-run
  claims: [001-13]
  experiment: goal-dead-node
  options: [at-once, minutes, under-a-minute]
  right: under-a-minute
  misconceptions: { at-once: failure-is-seen-at-once, minutes: everything-takes-minutes }

hang:
  kind: predict-run
  claims: [001-13]
  experiment: goal-hang
  options: [repaired, unnoticed, removed]
  right: unnoticed
  misconceptions: { repaired: everything-is-repaired, removed: everything-is-repaired }

open-traffic:
  claims: [001-08]
  experiment: goal-open-traffic
  options: [answered, blocked, asked]
  right: answered
  misconceptions: { blocked: secure-by-default, asked: secure-by-default }

slow-pod:
  kind: predict-run
  claims: [001-12]
  experiment: goal-slow-pod
  options: [fewer, none, half]
  right: half
  misconceptions: { fewer: balancing-is-clever, none: balancing-is-clever }

tolerance:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  options: [yes, no, after-five]
  right: no

layer-four:
  claims: [000-01]
  asks: recall
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [osi, four-layers, four-ways]
  right: osi

version:
  claims: [001-01]
  asks: recall
  source: https://kubernetes.io/releases/
  options: [old, newest, all]
  right: newest

drain:
  kind: predict-run
  claims: [001-03, 001-07]
  experiment: goal-drained
  options: [elsewhere, lost, moved]
  right: elsewhere
  misconceptions: { lost: somebody-restores-everything, moved: the-same-pod-comes-back }

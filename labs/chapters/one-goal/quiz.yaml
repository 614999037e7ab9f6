unit:
  kind: predict-run
  claims: [000-07, 003-15]
  experiment: goal-one-node
  options: [two, one, chosen]
  right: one
  misconceptions: { two: containers-are-placed, chosen: containers-are-placed }
  section: pods#one-pod-or-two

docker:
  kind: predict-output
  claims: [001-05]
  experiment: goal-runtime
  options: [docker, runc, containerd]
  right: containerd
  misconceptions: { docker: docker-below, runc: docker-below }
  section: container-runtime

who-replaces:
  claims: [001-13, 000-02]
  experiment: goal-who-replaces
  options: [controller, kubelet, scheduler]
  right: controller
  misconceptions: { kubelet: kubelet-recreates, scheduler: controllers-place-pods }
  section: follow-one-deployment

new-uid:
  kind: predict-run
  claims: [001-13]
  experiment: goal-new-uid
  options: [same, new, gone]
  right: new
  misconceptions: { same: the-same-pod-comes-back, gone: somebody-restores-everything }
  section: pods#what-a-restart-keeps

heal-or-scale:
  claims: [000-05, 001-13]
  experiment: goal-wish-unchanged
  options: [heal, scale, roll-out]
  right: heal
  misconceptions: { scale: healing-is-scaling, roll-out: rollout-is-scaling }
  section: follow-one-deployment

dead-node:
  kind: predict-run
  claims: [001-13]
  experiment: goal-dead-node
  options: [at-once, minutes, under-a-minute]
  right: under-a-minute
  misconceptions: { at-once: failure-is-seen-at-once, minutes: everything-takes-minutes }
  section: failure-detection#a-failure-looks-like-missing-heartbeats

hang:
  kind: predict-run
  claims: [001-13]
  experiment: goal-hang
  options: [repaired, unnoticed, removed]
  right: unnoticed
  misconceptions: { repaired: everything-is-repaired, removed: everything-is-repaired }
  section: probes#

open-traffic:
  claims: [001-08]
  experiment: goal-open-traffic
  options: [answered, blocked, asked]
  right: answered
  misconceptions: { blocked: secure-by-default, asked: secure-by-default }
  section: isolation#namespaces-are-the-starting-point

slow-pod:
  kind: predict-run
  claims: [001-12]
  experiment: goal-slow-pod
  options: [fewer, none, half]
  right: half
  misconceptions: { fewer: balancing-is-clever, none: balancing-is-clever }
  section: kube-proxy#more-than-one-backend

tolerance:
  claims: [000-05]
  source: https://kubernetes.io/docs/concepts/workloads/autoscaling/horizontal-pod-autoscale/
  options: [yes, no, after-five]
  right: no
  section: autoscaling#the-calculation

layer-four:
  claims: [000-01]
  asks: recall
  source: https://kubernetes.io/docs/concepts/services-networking/service/
  options: [osi, four-layers, four-ways]
  right: osi
  section: load-balancing#four-layers-in-every-request

version:
  claims: [001-01]
  asks: recall
  source: https://kubernetes.io/releases/
  options: [old, newest, all]
  right: newest
  section: install#upgrade

drain:
  kind: predict-run
  claims: [001-03, 001-07]
  experiment: goal-drained
  options: [elsewhere, lost, moved]
  right: elsewhere
  misconceptions: { lost: somebody-restores-everything, moved: the-same-pod-comes-back }
  section: maintenance#cordon-drain-uncordon

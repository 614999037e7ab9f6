desired:
  claims: [002-80]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  options: [controller, user, scheduler]
  right: user
  misconceptions: { controller: controller-defines-desired, scheduler: controller-chooses-node }
  section: controllers-compare-states-not-events

reaction:
  kind: predict-run
  claims: [002-78, 002-81]
  experiment: controllers-reaction
  options: [at-once, next-period, kubelet-first]
  right: at-once
  misconceptions: { next-period: polls, kubelet-first: they-call-each-other }
  section: follow-changes-with-list-and-watch

equal:
  claims: [002-83, 003-08]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  options: [returns, asks-on, waits]
  right: waits
  misconceptions: { returns: loop-ends-when-equal, asks-on: busy-while-nothing-happens }
  section: controllers-compare-states-not-events

drift:
  kind: predict-run
  claims: [002-79, 003-08]
  experiment: controllers-drift-afterwards
  options: [repaired, first-only, not-repaired]
  right: repaired
  misconceptions: { first-only: loop-ends-when-equal, not-repaired: events-are-lost-for-good }
  section: controllers-compare-states-not-events

created-after-return:
  kind: number
  claims: [003-07, 004-54]
  experiment: controllers-created-after-return
  facts: { meanwhile: 6, wish: 4, created: 1 }
  unit: count
  right: 1
  misconceptions: [[3, replays-events], [0, events-are-lost-for-good]]
  variants:
    - facts: { meanwhile: 8, wish: 5, created: 2 }
      unit: count
      right: 2
      misconceptions: [[5, replays-events], [0, events-are-lost-for-good]]
    - facts: { meanwhile: 9, wish: 7, created: 4 }
      unit: count
      right: 4
      misconceptions: [[6, replays-events], [0, events-are-lost-for-good]]
  section: controllers-compare-states-not-events

two-managers:
  claims: [000-10]
  asks: recall
  source: https://kubernetes.io/docs/concepts/architecture/leases/
  options: [both, lease-holder, by-turns]
  right: lease-holder
  misconceptions: { both: one-controller-does-all, by-turns: polls }
  section: leader-election

unfitting-node:
  kind: predict-run
  claims: [002-82]
  experiment: controllers-unfitting-node
  options: [moved, replaced, stays]
  right: stays
  misconceptions: { moved: controller-moves-pods, replaced: controller-chooses-node }
  section: scheduling-methods#node-affinity

orphan:
  kind: predict-run
  claims: [002-79, 002-84]
  experiment: controllers-orphan
  options: [deleted, released, still-owned]
  right: released
  misconceptions: { deleted: orphan-is-deleted, still-owned: owner-for-life }
  section: owners

stray:
  claims: [004-54]
  experiment: controllers-stray
  options: [one-deleted, four, refused]
  right: one-deleted
  misconceptions: { four: strays-do-not-count, refused: controller-defines-desired }
  section: owners

same-pod:
  claims: [002-84]
  experiment: controllers-same-pod-again
  options: [same, new-name, restarted]
  right: new-name
  misconceptions: { same: same-pod-again, restarted: controller-writes-status-of-pods }
  section: deployments#lost-pods-are-replaced

deployment-alone:
  kind: predict-run
  claims: [002-18, 003-12]
  experiment: controllers-deployment-alone
  options: [pods, nothing, only-a-set]
  right: only-a-set
  misconceptions: { pods: deployment-makes-pods, nothing: one-controller-does-all }
  section: built-in-controllers

second-apply:
  claims: [002-80, 003-10]
  experiment: controllers-second-apply
  options: [refused, overwrites, merged]
  right: refused
  misconceptions: { overwrites: apply-overwrites, merged: first-writer-owns }
  section: crds#who-owns-which-field

who-writes:
  kind: match
  claims: [002-84, 003-09, 003-11]
  source: https://kubernetes.io/docs/concepts/overview/components/
  left: [replicas, node-name, pod-status, replica-set, pods]
  options: [user, scheduler, kubelet, deployment-controller, replicaset-controller]
  pairs:
    replicas: user
    node-name: scheduler
    pod-status: kubelet
    replica-set: deployment-controller
    pods: replicaset-controller
  misconception: deployment-makes-pods
  section: pod-creation#created-and-bound

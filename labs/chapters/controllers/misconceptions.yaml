loop-ends-when-equal:
  claims: [002-83, 003-08]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-drift-afterwards
polls:
  claims: [002-78, 002-81]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-reaction
busy-while-nothing-happens:
  claims: [002-78, 004-54]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-quiet
replays-events:
  claims: [003-07]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-created-after-return
events-are-lost-for-good:
  claims: [002-78]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-created-after-return
controller-defines-desired:
  claims: [002-80]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-last-writer
controller-chooses-node:
  claims: [002-80, 003-09]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: controllers-who-writes-the-node
controller-moves-pods:
  claims: [002-82]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: controllers-unfitting-node
controller-writes-status-of-pods:
  claims: [003-11]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: controllers-who-writes-running
deployment-makes-pods:
  claims: [002-84]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  counterexample: controllers-deployment-alone
one-controller-does-all:
  claims: [003-12]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: controllers-deployment-alone
they-call-each-other:
  claims: [002-18, 003-12]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: controllers-apart
orphan-is-deleted:
  claims: [002-79]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
  counterexample: controllers-orphan
owner-for-life:
  claims: [002-79]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
  counterexample: controllers-orphan
strays-do-not-count:
  claims: [004-54]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
  counterexample: controllers-stray
same-pod-again:
  claims: [002-84]
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/
  counterexample: controllers-same-pod-again
first-writer-owns:
  claims: [002-80]
  source: https://kubernetes.io/docs/reference/using-api/server-side-apply/
  counterexample: controllers-second-apply
apply-overwrites:
  claims: [002-80]
  source: https://kubernetes.io/docs/reference/using-api/server-side-apply/
  counterexample: controllers-second-apply

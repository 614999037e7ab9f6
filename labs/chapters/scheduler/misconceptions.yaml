polls:
  claims: [001-47]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduler-label-wakes
tries-every-second:
  claims: [001-47]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduler-tries-in-silence
gives-up:
  claims: [001-47]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduler-label-wakes
filters-pods:
  claims: [001-48]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-first-filter
every-filter-is-asked:
  claims: [001-48]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduler-first-filter
other-pods-do-not-count:
  claims: [004-49]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduler-ports-run-out
use-decides:
  claims: [001-54]
  source: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
  counterexample: scheduler-use-is-not-seen
every-node-is-scored:
  claims: [001-52]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-scored-nodes
emptiest-wins:
  claims: [001-54, 001-55]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduler-weights-decide
fullest-wins:
  claims: [001-54]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduling-methods-tolerant-guest
score-is-one-number:
  claims: [001-53]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduler-weights-decide
score-before-the-pod:
  claims: [001-54]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduler-empty-node-score
policy-file:
  claims: [001-53]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  counterexample: scheduler-most-allocated
first-name-wins-ties:
  claims: [001-56]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-tie-draws
least-load-breaks-ties:
  claims: [001-56]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-tie-draws
preference-is-a-guarantee:
  claims: [001-50]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  counterexample: scheduler-preference-closed
taint-is-a-label:
  claims: [001-51]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  counterexample: scheduler-taint-against-labels
no-schedule-evicts:
  claims: [001-51]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  counterexample: scheduler-taint-and-running
toleration-is-harmless:
  claims: [001-49, 001-51]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  counterexample: scheduler-tolerates-all
node-name-is-a-wish:
  claims: [004-47]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  counterexample: scheduler-node-name
calls-the-kubelet:
  claims: [002-19, 004-41]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: scheduler-cut-off
starts-containers:
  claims: [000-11, 004-43]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: scheduler-bind-order
looks-after-pods:
  claims: [001-58]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: scheduler-heals-without
rebalances:
  claims: [001-59]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-better-node
moves-pods:
  claims: [001-59]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: scheduler-replaced
same-pod-again:
  claims: [001-59]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: scheduler-replaced
splits-a-pod:
  claims: [000-07, 001-74]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduler-one-pod-one-node

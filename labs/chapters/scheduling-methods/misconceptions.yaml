dynamic-by-default:
  claims: [002-69]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduling-methods-dynamic
descheduler-places:
  claims: [002-69, 002-82]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: scheduling-methods-descheduler-places
selector-repels:
  claims: [002-71]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  counterexample: scheduling-methods-foreign-guest
toleration-attracts:
  claims: [001-51]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  counterexample: scheduling-methods-tolerant-guest
rules-hold-for-ever:
  claims: [002-73, 002-82]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/
  counterexample: scheduling-methods-label-lost
closed-zones-do-not-count:
  claims: [002-76]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  counterexample: scheduling-methods-closed-zone
capacity-is-for-pods:
  claims: [002-67]
  source: https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/
  counterexample: scheduling-methods-allocatable
requests-are-fixed:
  claims: [002-68]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
  counterexample: scheduling-methods-resize-fits
resize-restarts:
  claims: [002-68]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
  counterexample: scheduling-methods-resize-fits
deferred-is-refused:
  claims: [002-68]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/resize-container-resources/
  counterexample: scheduling-methods-resize-waits
equals-preempt:
  claims: [002-76]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
  counterexample: scheduling-methods-same-priority
preemption-clears-the-node:
  claims: [002-76]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
  counterexample: scheduling-methods-victims
victims-wait:
  claims: [002-76]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
  counterexample: scheduling-methods-victims-afterwards
score-excludes:
  claims: [002-75]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduling-methods-zero-points
scheduler-isolates:
  claims: [000-81, 002-71]
  source: https://kubernetes.io/docs/concepts/security/multi-tenancy/
  counterexample: scheduling-methods-apart
plugins-are-uploaded:
  claims: [002-75]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/
  counterexample: scheduling-methods-zero-points

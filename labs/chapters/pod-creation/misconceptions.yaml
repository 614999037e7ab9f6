ip-after-containers:
  claims: [002-14]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: creation-ip-first
all-start-together:
  claims: [002-15]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: creation-first-runs-alone
scheduler-tells-kubelet:
  claims: [002-19, 002-20]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: creation-who-tells
kubectl-makes-pods:
  claims: [002-17]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: creation-first-object
one-container-is-enough:
  claims: [002-15]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: creation-phase-with-one
status-is-live:
  claims: [002-15]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: creation-first-runs-alone
not-running-is-not-scheduled:
  claims: [002-11, 002-12]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  counterexample: creation-bad-tag-has-node
port-must-be-declared:
  claims: [002-09]
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  counterexample: creation-no-port
init-in-parallel:
  claims: [002-13]
  source: https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
  counterexample: creation-init-order
restart-without-wait:
  claims: [002-16]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: creation-fourth-restart
server-pushes-work:
  claims: [002-20]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: creation-cut-watch
refused-means-pending:
  claims: [002-10]
  source: https://kubernetes.io/docs/concepts/policy/resource-quotas/
  counterexample: creation-over-quota

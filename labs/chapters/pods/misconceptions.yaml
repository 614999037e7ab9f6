pid-is-shared:
  claims: [000-44]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/share-process-namespace/
  counterexample: pods-processes
volumes-are-everywhere:
  claims: [000-48, 001-77]
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  counterexample: pods-volume
containers-have-their-own-ip:
  claims: [000-45, 001-75]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: pods-port-taken
a-volume-runs:
  claims: [000-39]
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  counterexample: pods-without-volume
pod-name-resolves:
  claims: [000-52]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: pods-own-hosts-file
service-name-is-the-pod:
  claims: [000-52]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: dns-cluster-ip
containers-scale-alone:
  claims: [001-74]
  source: https://kubernetes.io/docs/concepts/workloads/pods/
  counterexample: pods-scaled
containers-fail-alone:
  claims: [000-37]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: pods-ready-needs-all
somebody-restores-it:
  claims: [000-49]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: pods-bare-deleted
pod-moves:
  claims: [000-38]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: pods-dead-node
exit-ends-the-pod:
  claims: [000-50]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: pods-exit-zero
crash-changes-the-ip:
  claims: [003-70]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: pods-crash-keeps-ip

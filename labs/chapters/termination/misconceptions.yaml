pre-stop-adds-to-grace:
  claims: [002-26, 002-30]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-time-left
grace-is-always-used:
  claims: [002-30]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-one-slow-deletion
hook-always-finishes:
  claims: [002-26, 002-33]
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  counterexample: termination-time-left
endpoint-before-signal:
  claims: [002-25, 002-31]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-new-requests
rollout-loses-nothing:
  claims: [002-25, 002-31]
  source: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
  counterexample: termination-new-requests
longer-grace-helps:
  claims: [002-30]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-one-slow-deletion
term-before-hook:
  claims: [002-28]
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  counterexample: termination-order
term-always-ends:
  claims: [002-29]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-shell-first
force-kills:
  claims: [002-36]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-forced-process
terminating-is-a-phase:
  claims: [002-32]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-phase
nothing-is-lost:
  claims: [002-36]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-save-cut-short
volumes-survive:
  claims: [002-34]
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  counterexample: termination-empty-dir
object-goes-first:
  claims: [002-35, 004-73]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-phase
same-order-as-start:
  claims: [002-28]
  source: https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
  counterexample: termination-sidecars
terminating-gets-nothing:
  claims: [002-31]
  source: https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
  counterexample: termination-only-terminating
always-term:
  claims: [002-28]
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  counterexample: termination-stop-signal
grace-can-be-shortened:
  claims: [002-30]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: termination-shortened
kubernetes-cleans-up:
  claims: [002-27]
  source: https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/
  counterexample: termination-save-cut-short

runs-containers:
  claims: [004-67, 004-70]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: kubelet-calls
containers-need-it:
  claims: [000-15]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: kubelet-program
runtime-restarts:
  claims: [000-15, 004-72]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: kubelet-crash
makes-the-network:
  claims: [003-11]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: kubelet-network-caller
does-everything:
  claims: [004-67]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: kubelet-network-caller
reports-all-the-time:
  claims: [000-16]
  source: https://kubernetes.io/docs/concepts/architecture/leases/
  counterexample: kubelet-quiet-writes
deletion-is-at-once:
  claims: [004-73]
  source: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  counterexample: kubelet-deleted
remembers-its-pods:
  claims: [004-69]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  counterexample: kubelet-lonely-start
needs-the-api-server:
  claims: [000-15, 004-69]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  counterexample: kubelet-lonely-start
mirror-is-the-pod:
  claims: [004-69]
  source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  counterexample: kubelet-mirror
server-calls-the-node:
  claims: [002-20, 004-42]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: kubelet-started-behind-wall
logs-are-in-the-api:
  claims: [004-71]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: kubelet-logs-behind-wall
kubectl-calls-the-node:
  claims: [001-64]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: kubelet-logs-from-afar
node-is-its-object:
  claims: [004-68]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: kubelet-node-deleted

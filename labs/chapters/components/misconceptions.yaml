control-plane-keeps-pods-alive:
  claims: [000-09, 000-15]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: components-control-plane-down
controllers-restart-containers:
  claims: [000-10, 000-15]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: components-kubelets-dead
controllers-place-pods:
  claims: [000-10]
  source: https://kubernetes.io/docs/concepts/architecture/controller/
  counterexample: components-controllers-dead
controllers-talk-to-each-other:
  claims: [004-11]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: components-controllers-without-scheduler
scheduler-calls-nodes:
  claims: [000-11, 004-11]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: components-controllers-without-scheduler
api-server-calls-nobody:
  claims: [004-13]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: components-logs-without-kubelet
api-server-pushes:
  claims: [004-13]
  source: https://kubernetes.io/docs/concepts/architecture/control-plane-node-communication/
  counterexample: components-proxies-without-api
etcd-finds-services:
  claims: [000-12]
  source: https://kubernetes.io/docs/concepts/overview/components/
  counterexample: components-proxies-without-etcd
proxy-polls-etcd:
  claims: [000-14]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: components-proxies-without-etcd
proxy-carries-traffic:
  claims: [000-13]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: components-proxies-dead
names-carry-traffic:
  claims: [000-17]
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  counterexample: components-without-names
proxy-is-the-network:
  claims: [000-13]
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  counterexample: components-proxies-dead-pod-ip
status-every-time:
  claims: [000-16]
  source: https://kubernetes.io/docs/concepts/architecture/leases/
  counterexample: components-node-status-writes
docker-runs-containers:
  claims: [001-05, 004-05]
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
  counterexample: containers-runtime
heapster-counts:
  claims: [004-09]
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline/
  counterexample: components-metrics
master-is-a-node:
  claims: [004-01]
  source: https://kubernetes.io/docs/concepts/architecture/nodes/
  counterexample: components-nodes
componentstatuses-is-health:
  claims: [004-14]
  source: https://kubernetes.io/docs/reference/using-api/health-checks/
  counterexample: components-component-statuses
kubectl-is-special:
  claims: [000-08]
  source: https://kubernetes.io/docs/concepts/overview/kubernetes-api/
  counterexample: components-same-without-kubectl

title: Restore name resolution
task: |
  No Pod can resolve the name of a Service. You can test from the Pod `client` in the namespace `<<namespace>>`. Change nothing outside `kube-system`.

  1. Make both replicas of the cluster's DNS server ready.
  2. Make sure that `client` can resolve `kubernetes.default.svc.cluster.local`.
checks:
  running: Both CoreDNS replicas are ready
  resolves: The client resolves the name
explanation: |
  CoreDNS cannot start if its Corefile has an unknown directive, and its log names the line. Pods reach it through the Service `kube-dns`, whose selector must match the label `k8s-app=kube-dns`.

terms:
  - { term: Corefile, chinese: CoreDNS 配置文件 }
  - { term: NetworkPolicy, chinese: 网络策略 }
  - { term: egress, chinese: 出口流量 }
steps:
  resolves: |-
    Since a colleague restricted CoreDNS with this policy, Pods resolve Service names but no outside names. Find out where those queries must go, allow that in `policy.yaml`, and press **Apply**.

    `kubectl exec client -- dig api.example.com`
checks:
  resolves:
    title: Outside names resolve again
    proves: CoreDNS forwards a query with a packet of its own, which its Pod's policies and node must let out.
  narrow:
    title: CoreDNS still reaches the API server, reaches nothing else outside but port 53 of its upstream, and no other Pod is restricted
    proves: An ipBlock with /32 names exactly one address.
messages:
  narrow/clients:
    expected: other Pods to reach CoreDNS over TCP too
    happened: The policy now blocks some queries from Pods to CoreDNS.
    next: List only `Egress` in `policyTypes`, and remove the ingress rules.
  resolves:
    expected: an address for `api.example.com`
    happened: "`client` got no address for `api.example.com`."
    next: Does the policy let the query in, and out over UDP to port 53 of the server that CoreDNS forwards to?
  resolves/tcp:
    expected: CoreDNS to reach its upstream over TCP too
    happened: CoreDNS could not reach its upstream over TCP.
    next: Responses that are too large for UDP need TCP, so check your rule's `ports`.
  narrow:
    expected: all other outside addresses and ports to stay blocked
    happened: CoreDNS could reach more outside the cluster than port 53 of its upstream.
    next: Name the upstream's single address, with `/32`, and keep the list of ports.
  narrow/neighbors:
    expected: the other Pods in `kube-system` to stay unrestricted
    happened: Other Pods in `kube-system` are now restricted too.
    next: "Keep `spec.podSelector` limited to `k8s-app: kube-dns`."
  narrow/api:
    expected: CoreDNS to reach the API server
    happened: CoreDNS could no longer reach the API server.
    next: It needs that connection to learn about Services. Restore the first rule of the policy.
facts:
  forward: CoreDNS forwards outside names to the server in its node's `/etc/resolv.conf`.
  upstream: The upstream server is 172.18.0.1, which is not a Pod.
hints:
  - The usual DNS rule lets a client reach CoreDNS. Where do the queries of CoreDNS itself go?
  - The Corefile forwards to `/etc/resolv.conf`, and the CoreDNS Pods get that file from their node.
  - "`ssh worker-1 cat /etc/resolv.conf` shows 172.18.0.1. In the second rule, replace the `namespaceSelector` with an `ipBlock` whose `cidr` is `172.18.0.1/32`."

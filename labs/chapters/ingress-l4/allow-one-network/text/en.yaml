terms:
  - { term: load balancer, chinese: 负载均衡器 }
steps:
  denied: This administration console is open to everyone. List the office (198.51.100.64 to 198.51.100.127) and the VPN server (192.0.2.44) as CIDR blocks in `spec.loadBalancerSourceRanges`, and press **Apply**.
  node-port: The stranger still gets in, through the node port. This load balancer needs none, so remove it, and turn off `allocateLoadBalancerNodePorts`.
checks:
  denied:
    title: Other clients cannot connect to the load balancer
    proves: Packets for the external address are dropped unless their source is in a listed range.
  node-port:
    title: No node port bypasses the restriction
    proves: Source ranges protect only the load balancer's address.
  allowed:
    title: The whole office and the VPN server can still connect, and the Service keeps its selector
    proves: The ranges cover every address that needs access.
messages:
  denied:
    expected: connections only from the listed addresses
    happened: A client outside the office and the VPN can connect.
    next: Read the source ranges in `kubectl describe service admin`, and work out the first and last address of each.
  node-port:
    expected: no Service with a node port
    happened: A node port bypasses the source ranges.
    next: Read `PORT(S)` in `kubectl get service admin`. A Service keeps a node port that it has, and gets a new one unless allocation is off.
  node-port/external:
    expected: no entry point other than the load balancer
    happened: An external IP bypasses the source ranges.
    next: Source ranges do not apply to `externalIPs`, so anyone could connect there. Remove that field.
  allowed/selector:
    expected: "the Service to keep selecting `app: admin`"
    happened: The Service no longer selects the console's Pods.
    next: Without its selector, the Service keeps its present endpoint but never finds a new Pod. Restore the selector.
  allowed:
    expected: the whole office and the VPN server to reach the console at 203.0.113.10
    happened: The VPN server or part of the office is locked out.
    next: The office has 64 addresses. Work out that prefix, list the VPN server too, and keep the type `LoadBalancer`.
phrases:
  refused: "{address} cannot connect"
  admitted: "{address} can connect"
hints:
  - One field of the Service lists the allowed sources in CIDR notation. Another stops the allocation of node ports.
  - 64 addresses leave 6 host bits. If you delete only the `nodePort` line, the Service keeps a node port.
  - "Add `loadBalancerSourceRanges: [198.51.100.64/26, 192.0.2.44/32]` and `allocateLoadBalancerNodePorts: false` to `spec`, and delete the `nodePort` line."
simplified:
  - The two clients are attached directly to the node, so their packets for the external address skip the cloud and meet only kube-proxy's rules.

terms:
  - { term: route, chinese: 路由 }
  - { term: Pod IP, chinese: Pod 地址 }
  - { term: CIDR, chinese: 无类别域间路由 }
checks:
  reach:
    title: New Pods on all three nodes reach each other
    proves: Every pair of nodes needs a route in each direction.
  direct:
    title: Each route covers a Pod CIDR and leads to its node
    proves: One route for each block serves every Pod that the node will ever run.
messages:
  reach:
    expected: replies between new Pods on every pair of nodes
    next: Run `ip route get ADDRESS` on both nodes of a failing pair, each with the address of the other's Pod. The reply needs a route too.
  reach/nat:
    expected: unchanged Pod addresses
    next: Your NAT rule hides a missing route. Remove it, ping again, and follow the reply in the Network view (under ⋯).
  direct:
    expected: a route to each whole Pod CIDR through the node that has it
    next: Compare `ip route` with the nodes' `spec.podCIDR`, including the prefix lengths.
phrases:
  detour: "{node} takes a detour with {packet}"
hints:
  - "`kubectl get nodes -o wide` shows the addresses, and `kubectl describe nodes | grep PodCIDR:` the blocks. They are not all the same size."
  - Three nodes need six routes. Each has the form `ip route add BLOCK via NODE-ADDRESS`.
  - On `worker-1`, add `10.244.2.0/25 via 192.168.64.4` and `10.244.2.128/25 via 192.168.64.5`. The other two each need `10.244.6.0/24 via 192.168.64.3` and a route to each other's block.

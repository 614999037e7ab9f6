terms:
  - { term: VXLAN, chinese: 虚拟扩展局域网 }
  - { term: overlay network, chinese: 覆盖网络 }
  - { term: route, chinese: 路由 }
steps:
  reach: |-
    Flannel worked until `worker-3` joined, whose Pods reach no others. Find out what is different about that node, then choose a `Backend` that copes with it, and press **Apply**.

    `kubectl get nodes -o wide`
  direct: Now `worker-1` and `worker-2` pay for a tunnel too, although they share a link. Use it only where it is needed.
checks:
  reach:
    title: Pods on all three nodes reach each other
    proves: A route's next hop must be on the same link, but a tunnel's far end can be anywhere.
  direct:
    title: Packets between worker-1 and worker-2 are still not encapsulated
    proves: Nodes on one link need no tunnel.
messages:
  reach/agent:
    expected: flanneld to run with the cluster CIDR as its network
    happened: "`flanneld` does not run with the cluster CIDR as its network: {found}"
    next: Correct `net-conf.json`. It needs valid JSON, a backend that Flannel knows, and its original `Network`.
  reach:
    expected: replies between Pods on every pair of nodes
    happened: Pods on two of the nodes cannot reach each other.
    next: Compare the addresses in `kubectl get nodes -o wide`, and look for errors in `kubectl -n kube-system logs daemonset/kube-flannel`. Which nodes share a link?
  reach/cni:
    expected: the original `cni-conf.json`
    observed: it has changed
    happened: "`cni-conf.json` has changed, although it is not at fault."
    next: Restore it, and edit only `Backend` in `net-conf.json`.
  direct:
    expected: plain routing between the nodes that share a link
    happened: Packets between `worker-1` and `worker-2` are no longer routed directly.
    next: The `vxlan` backend has the option `DirectRouting` for nodes that share a link.
hints:
  - Compare the nodes' addresses. Which of them share a link? `ssh worker-1 ip route` shows which routes flanneld could add.
  - Only a tunnel can reach `worker-3`. One backend can use a tunnel for some nodes and plain routes for the others.
  - 'Set `Backend` to `{ "Type": "vxlan", "DirectRouting": true }`.'

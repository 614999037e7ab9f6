terms:
  - { term: VXLAN, chinese: 虚拟扩展局域网 }
  - { term: overlay network, chinese: 覆盖网络 }
  - { term: route, chinese: 路由 }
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
    next: Correct `net-conf.json`. It must be valid JSON, and its `Network` must stay as it was.
  reach:
    expected: replies between Pods on every pair of nodes
    next: Compare the addresses in `kubectl get nodes -o wide`, and look for errors in `kubectl -n kube-system logs daemonset/kube-flannel`. Which nodes share a link?
  reach/cni:
    expected: the original `cni-conf.json`
    observed: it has changed
    next: Restore it, and edit only `Backend` in `net-conf.json`.
  direct:
    expected: plain routing between the nodes that share a link
    next: Ping `pod-2` from `pod-1`, and see in the Network view (under ⋯) that it takes the tunnel. The chapter's table of backends shows which path each one uses.
hints:
  - Compare the nodes' addresses. Which of them share a link? `ssh worker-1 ip route` shows which routes flanneld could add.
  - Only a tunnel can reach `worker-3`. One backend can use a tunnel for some nodes and plain routes for the others.
  - 'Set `Backend` to `{ "Type": "vxlan", "DirectRouting": true }`.'

terms:
  - { term: external traffic policy, chinese: 外部流量策略 }
  - { term: health check, chinese: 健康检查 }
predictions:
  policies:
    ask: What happens under each policy?
    options:
      cluster: Cluster
      local: Local
      crowded: Requests per Pod on worker-1
      single: Requests for the Pod on worker-2
      empty: Does worker-3 get any requests?
      sender: Whose address does a Pod see?
      client: the client’s
      node: a node’s
checks:
  shares:
    title: Requests per Pod
    proves: The load balancer divides traffic among nodes, so under Local a Pod's share depends on how many Pods its node runs.
  empty:
    title: The node without Pods
    proves: Under Local, it fails the health check and receives no traffic.
  sender:
    title: The source address
    proves: The client's address is preserved when connections stay on the node that received them.
messages:
  shares:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Divide the 1,200 requests among the healthy nodes. Then divide each node's share among the Pods that it may use.
  shares/even:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Under Local, the two nodes with Pods get half each, however many Pods they run. Divide each half among that node's Pods.
  shares/per-node:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Under Cluster, every node forwards to all four Pods, wherever they run. Divide by the number of Pods.
  empty:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: The policy decides whether a node may forward to other nodes. Try `curl -m 1 http://worker-3:30080/` under both policies.
  empty/serves:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Under Local, worker-3 has no Pod that it may use, so its health check returns 503. Consider what the load balancer does then.
  sender:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Send a request under this policy, then read the address at the start of the line in `kubectl logs -l app=shop --tail=1`.
  sender/always:
    expected: "{expected} under {row}"
    observed: you answered {answered}
    next: Under Cluster, the node masquerades the source so that the reply returns through it. Check the address in the Pods' logs.
hints:
  - "Divide twice: first among nodes, then among Pods."
  - Under Cluster, three nodes each use all four Pods. Under Local, two nodes each use their own Pods.
  - "Cluster: 300, 300, yes, a node's address. Local: 200, 600, no, the client's address."
simplified:
  - Real shares are approximate, because backends are chosen at random or by a hash.

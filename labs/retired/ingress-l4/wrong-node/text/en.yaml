terms:
  - { term: masquerade, chinese: 地址伪装 }
  - { term: connection tracking, chinese: 连接跟踪 }
steps:
  packets/goes-on: A load balancer connects to a node port on `worker-2`, but the only Pod runs on `worker-1`. The traffic policy is `Cluster`.
  packets/reply-leaves: The Pod on `worker-1` replies to the request that `worker-2` forwarded.
  packets/reply-arrives: The load balancer is still waiting on the connection that it opened.
  right-node: The traffic policy is still `Cluster`.
predictions:
  packets:
    ask: Whose addresses are in the packet?
    options:
      arrives: The request reaches worker-2
      goes-on: The request reaches worker-1
      reply-leaves: The reply leaves worker-1
      reply-arrives: The reply reaches the load balancer
      source: source
      destination: destination
      balancer: the load balancer
      node: worker-2
      pod: the Pod
  right-node:
    ask: The next connection goes to `worker-1`, where the Pod runs. Which source address does the Pod see?
    options:
      balancer: The load balancer's
      node: One of worker-1's
      pod: The Pod's own
checks:
  request:
    title: The forwarded request
    proves: The node rewrites the destination with DNAT and the source by masquerading.
  reply:
    title: The reply
    proves: The reply returns through worker-2, where conntrack reverses both changes.
  right-node:
    title: A connection to the Pod's own node
    proves: Under the Cluster policy, the source is masqueraded even when the Pod is local.
messages:
  request:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The packet must be routed to the Pod, and its reply must return through worker-2. Choose the addresses that achieve both.
  request/only-the-target:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: With that source, the Pod would reply directly to the load balancer, which expects a reply from worker-2. Which source brings the reply back to worker-2?
  reply:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: A reply swaps the source and destination of the request on the same leg. Work backward from the two request rows.
  reply/directly:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The Pod never saw the load balancer's address. It replies to the source of the packet that it received.
  reply/as-pod:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The load balancer connected to worker-2 and would reject a reply from any other address. Consider what conntrack restores.
  right-node:
    expected: "{expected}"
    observed: you answered {answered}
    next: Run `ssh balancer curl -s 192.168.64.3:30080` and inspect the source of the packet that reaches `shop`.
  right-node/balancer:
    expected: "{expected}"
    observed: you answered {answered}
    next: The rules mark external traffic for masquerading before they select a Pod, so the Pod's location makes no difference. Which address does masquerading use?
  right-node/pod:
    expected: "{expected}"
    observed: you answered {answered}
    next: The Pod's address is the destination. If it were also the source, the reply would never leave the Pod. Consider what masquerading does.
hints:
  - The load balancer accepts a reply only from the address that it connected to.
  - The reply must pass through worker-2, so worker-2 makes itself the source of the forwarded request.
  - The rows are worker-2 → Pod, Pod → worker-2, and worker-2 → load balancer. On its own node, the Pod also sees a node address.
simplified:
  - The load balancer's machine is part of the cluster here so that you can log in to it. A real one is outside.

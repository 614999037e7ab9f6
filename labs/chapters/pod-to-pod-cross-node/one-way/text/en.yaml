terms:
  - { term: route, chinese: 路由 }
  - { term: IP forwarding, chinese: IP 转发 }
  - { term: Pod IP, chinese: Pod 地址 }
steps:
  lost/b: |-
    Pod `a` on `worker-1` pings `b` on `worker-2`, and hears nothing. You can `ssh` to the nodes to investigate.

    `kubectl exec a -- ping -c 1 $(kubectl get pod b -o jsonpath='{.status.podIP}')`
  to-b: |-
    A ping needs a working path in each direction. Repair `worker-2` over `ssh`, so that `a` hears from `b`.

    `kubectl exec a -- ping -c 1 $(kubectl get pod b -o jsonpath='{.status.podIP}')`
  to-c: |-
    `c` does not reply either, but `worker-3` has a different fault. Find it and repair it.

    `kubectl exec a -- ping -c 1 $(kubectl get pod c -o jsonpath='{.status.podIP}')`
  lost/c: Think back to `worker-3` as you found it.
predictions:
  lost:
    ask: Before your repair, which packet is lost?
    options:
      b: a pings b
      c: a pings c
      where: Lost packet
      request: the request
      answer: the reply
checks:
  lost:
    title: Which packet is lost
    proves: A ping needs a working path in both directions, and a timeout does not say which one failed.
  to-b:
    title: a can ping b
    proves: Each node needs a route to the Pod CIDR of every other node.
  to-c:
    title: a can ping c
    proves: A node passes packets to and from its Pods only when IP forwarding is on.
  real:
    title: The Pods see each other's real addresses, without masquerading
    proves: The repair routes the packets without rewriting their addresses.
messages:
  other-pods:
    expected: any Pod to reach any Pod on the other nodes, without NAT
    happened: "That ping works, but other Pod traffic does not: {found}."
    next: Remove the fault itself, for the whole Pod CIDR and not just single addresses.
  lost:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Inspect the destination node. What does it do with the request, and what would it do with a reply?
  to-b:
    expected: a reply from b
    observed: no reply
    happened: "`a` gets no reply from `b`."
    next: Follow the request and the reply through `worker-2`. Where does that node send each?
  to-c:
    expected: a reply from c
    observed: no reply
    happened: "`a` gets no reply from `c`."
    next: Ping `c`, and see where the packet stops. How does that node differ from `worker-1`?
  real:
    expected: "{pod} sees the address of a"
    observed: "{seen}"
    happened: "`{pod}` sees the ping come from {seen}, instead of from `a`."
    next: A rule is rewriting the source address, which only hides the fault. Remove it.
facts:
  route: "`worker-2` has no route for 10.244.0.0/24, the Pod CIDR of `worker-1`."
  forwarding: IP forwarding is off on `worker-3`.
hints:
  - Follow the request from a to the other Pod, then follow the reply all the way back.
  - "On each node, check two things: a route to every other Pod CIDR, and net.ipv4.ip_forward."
  - "On worker-2, replies are lost: run `ip route add 10.244.0.0/24 via 192.168.64.3`. On worker-3, requests are lost: run `sysctl -w net.ipv4.ip_forward=1`."

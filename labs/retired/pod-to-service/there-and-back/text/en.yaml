terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: connection tracking, chinese: 连接跟踪 }
  - { term: hook, chinese: 钩子 }
steps:
  hops/client-out: Pod `client` on `worker-1` calls the Service 10.96.0.50, whose only endpoint is Pod `shop` on `worker-2`. Follow its first packet.
  hops/node-out: The packet has crossed `worker-1`, and leaves through the node's `eth0`.
  hops/shop-in: "`worker-2` receives the packet, and passes it to `shop`."
  hops/shop-out: Now `shop` replies.
  hops/node-in: The reply arrives at the `eth0` of `worker-1`, which has not processed it so far.
  hops/client-in: Finally, `worker-1` hands the reply to `client`.
  changes/there: Go back to the first packet, on its way from `client` through `worker-1`.
  changes/back: Now take the reply, as it crosses the same node.
  known/worker-1: The connection has crossed two nodes. Start with `worker-1`, where `client` runs.
  known/worker-2: Now consider `worker-2`, where `shop` runs.
predictions:
  hops:
    ask: Which addresses does the packet have?
    options:
      client-out: 1. leaves client
      node-out: 2. leaves worker-1
      shop-in: 3. reaches shop
      shop-out: 4. reply leaves shop
      node-in: 5. reply reaches worker-1
      client-in: 6. reply reaches client
      source: Source
      destination: Destination
      client: Pod client
      service: the Service
      shop: Pod shop
      node: worker-1
  changes:
    ask: worker-1 rewrites one address in each direction. At which hook, and what determines the new address?
    options:
      there: Request
      back: Reply
      hook: Hook
      why: Determined by
      prerouting: PREROUTING
      forward: FORWARD
      postrouting: POSTROUTING
      rule: an iptables rule
      connection: the conntrack entry
  known:
    ask: Besides the client's, which addresses are in the node's conntrack entry?
    options:
      sees: Addresses
      both: the Service's and Pod shop's
      pod: only Pod shop's
      nothing: none
checks:
  there:
    title: Addresses in the request
    proves: The client's node replaces the cluster IP with a Pod's address and leaves the source unchanged.
  back:
    title: Addresses in the reply
    proves: The same node restores the cluster IP, so the client sees a reply from the address that it called.
  changes:
    title: Where addresses are rewritten
    proves: A rule translates the first packet before routing, and conntrack handles the rest.
  known:
    title: Each node's conntrack entry
    proves: Only the client's node sees the cluster IP. The other node sees a connection between two Pods.
messages:
  there:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: Only one address changes in the request. Which node changes it, and has the packet passed that node?
  there/client-chooses:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: The client does not know the Pod's address. It sends the packet to the one it was given, 10.96.0.50.
  there/late:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: No host has the cluster IP, so the packet cannot be routed to it. worker-1 applies DNAT before it chooses a route.
  there/as-node:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: This connection comes from a Pod, so its source is not translated. You see the node's address only if you run `curl` on the node.
  back:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: shop replies to the source of the packet that it received. Consider which node can restore the cluster IP.
  back/stranger:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: The client accepts a reply only from the address that it called. It would reset a reply from shop's address.
  back/pod-pretends:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: shop received a packet for its own address and knows nothing about the Service, so it replies from that address.
  back/through-service:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: A Service is not a host that relays packets. The reply is addressed to the client from the start.
  changes:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: A destination is rewritten before routing, and a source after it. Decide which address changes in each direction.
  changes/after-routing:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: The route depends on the destination, so DNAT has to happen before the routing decision.
  changes/second-rule:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: "`ssh worker-1 iptables -t nat -S` shows no rule for replies. Look at the second half of the entry in `conntrack -L`."
  known:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: A node records the addresses that it sees. Which did the packet have as it entered and left this node?
  known/everywhere:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}, {column}"
    next: The destination was rewritten before the packet left worker-1, so worker-2 never saw the cluster IP.
hints:
  - Only the client's node changes addresses.
  - It changes the destination of the request and the source of the reply.
  - The request goes from client to the Service at point 1, then from client to shop. The reply goes from shop to client, and at point 6 from the Service to client.

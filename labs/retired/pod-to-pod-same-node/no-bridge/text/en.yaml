terms:
  - { term: bridge, chinese: 网桥 }
  - { term: ARP, chinese: 地址解析协议 }
  - { term: CNI, chinese: 容器网络接口 }
predictions:
  ways:
    ask: What happens during the first ping in each design?
    options:
      bridge: the bridge between a and b
      routes: the routes between left and right
      asks: ARP request asks for
      answers: ARP reply comes from
      frame: Destination MAC belongs to
      table: Node uses
      ttl: TTL on arrival
      other: the other Pod
      gateway: a gateway
      node: the node
      forwarding: the bridge's forwarding table
      routing: the routing table
checks:
  asks:
    title: The ARP request
    proves: A Pod with a /32 address has no neighbors on its link, so it resolves only its gateway.
  answers:
    title: The ARP reply
    proves: The owner of the address replies, or a node that has proxy ARP enabled.
  frame:
    title: The destination MAC address
    proves: A frame is addressed to the next hop. A router is a hop, but a bridge is not.
  table:
    title: The table that the node uses
    proves: A bridge forwards by MAC address, and a router by IP address.
  ttl:
    title: The TTL on arrival
    proves: Each router subtracts one from the TTL, and a bridge leaves it unchanged.
messages:
  asks:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Read the sender's routes. Is the destination on its own link, or is it reached through a gateway?
  asks/always-the-pod:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The address of left is a /32, so right is not on its link. Its default route names the next hop that it must resolve.
  answers:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Work out which hosts receive the ARP request, and which of them owns the address or has proxy ARP enabled.
  answers/bridge-answers:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge only floods the request. The Pod that owns the address sends the reply.
  frame:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The frame goes to the MAC address from the ARP reply, so check who sent that reply.
  table:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The node consults its routing table only for frames addressed to its own MAC address.
  table/always-forwarding:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: No bridge connects left and right. Run `ssh worker-1 ip route` to see what does.
  ttl:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Start with 64 and subtract one for each router on the path.
  ttl/bridge-counts:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A bridge does not change the IP header. Only a router lowers the TTL.
  ttl/nothing-counts:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The node routes the packet from left to right, so it lowers the TTL.
hints:
  - With a bridge, both Pods are on the same link. With routes, each shares a link only with the node.
  - A sender resolves its next hop with ARP and addresses the frame to it. In which design is the next hop a router?
  - "Bridged: the other Pod is asked for, replies and is addressed; forwarding table; TTL 64. Routed: the gateway is asked for, and the node replies and is addressed; routing table; TTL 63."
simplified:
  - Real Calico also installs NetworkPolicy rules and announces the routes to other nodes.

terms:
  - { term: MAC address, chinese: MAC 地址 }
  - { term: ARP, chinese: 地址解析协议 }
  - { term: route, chinese: 路由 }
steps:
  asks: Pod `a` pings Pod `b` on another node for the first time. To send its first frame, it needs a MAC address.
  places: Each node has a bridge, `cni0`, and a route to the other node's Pods.
  frames/first: Pod `a` sends the request with a TTL of 64.
  frames/second: "`worker-1` routes the packet toward `worker-2`."
  frames/third: "`worker-2` routes the packet to Pod `b`."
predictions:
  asks:
    ask: Whose MAC address does Pod a ask for with ARP?
    options:
      b: Pod b
      gateway: Its gateway, cni0 of worker-1
      nobody: None; it sends no ARP request
  places:
    ask: In which order does the request pass these interfaces?
    options:
      eth0-a: eth0 of Pod a
      cni0-1: cni0 of worker-1
      eth0-1: eth0 of worker-1
      eth0-2: eth0 of worker-2
      cni0-2: cni0 of worker-2
      eth0-b: eth0 of Pod b
  frames:
    ask: Which values does the frame carry?
    options:
      first: On the bridge of worker-1
      second: Between the nodes
      third: On the bridge of worker-2
      from: Source MAC
      to: Destination MAC
      source: Source IP
      ttl: TTL
      a: Pod a
      b: Pod b
      cni0-1: cni0 of worker-1
      eth0-1: eth0 of worker-1
      eth0-2: eth0 of worker-2
      cni0-2: cni0 of worker-2
      worker-1: worker-1
checks:
  asks:
    title: The ARP request
    proves: The routing table selects the next hop before any ARP request is sent.
  places:
    title: The order of the interfaces
    proves: Each node routes between its bridge and its eth0.
  from:
    title: The source MAC addresses
    proves: Each frame carries the MAC address of the interface that sent it on that link.
  to:
    title: The destination MAC addresses
    proves: A frame is addressed to the next hop, and the packet inside it to the final destination.
  source:
    title: The source IP address
    proves: Routing does not change IP addresses, so Pods see each other's real addresses.
  ttl:
    title: The TTL
    proves: Each of the two nodes lowers the TTL by one.
messages:
  asks/b:
    expected: the next hop on a's own link
    observed: Pod b
    happened: No ARP request asks for Pod b.
    next: Pod b is in a different subnet, so a never asks for it. Run `kubectl exec a -- ip route` to see which route matches.
  asks/nobody:
    expected: the next hop on a's own link
    observed: no ARP request
    happened: Pod a does send an ARP request.
    next: The routing table gives only the next hop's IP address. To build a frame, a also needs its MAC address.
  places:
    expected: the order in which the request passes them
    observed: "{first} before {second}"
    happened: Your order has {first} and {second} the wrong way around.
    next: The packet leaves the Pod, crosses its node's bridge and leaves that node. On the other node, the order is reversed.
  from:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: This frame is not sent by {answered}.
    next: A router builds a new frame for each link. Identify the interface that sends the frame on this link.
  from/kept:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: This frame is not sent by {answered}.
    next: The MAC address of a is used only on its own link. worker-1 sends the packet on in a new frame.
  to:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: This frame is not addressed to {answered}.
    next: A frame is addressed to the next hop. Identify the interface that receives it on this link.
  to/straight-to-b:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: This frame is not addressed to {answered}.
    next: Pod b is not on this link, so a addresses the frame to its gateway.
  source:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: The source IP is not that of {answered}.
    next: Routers replace the Ethernet header. Consider whether they have any reason to change the IP addresses.
  source/translated:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: The source IP is not that of {answered}.
    next: Traffic between Pods keeps its source address. The node substitutes its own only for traffic that leaves the cluster.
  ttl:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: The TTL on this link is not {answered}.
    next: The TTL starts at 64. For each frame, count the routers that the packet has already passed.
  ttl/bridge-counts:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    happened: The TTL on this link is not {answered}.
    next: On the first link, no router has handled the packet yet. worker-1 lowers the TTL when it forwards it.
hints:
  - The path has three links, and the two nodes are the routers between them.
  - On each link, the MAC addresses are those of the sending interface and the next hop. The IP addresses stay the same.
  - The frames go from a to cni0 of worker-1 with TTL 64, from eth0 to eth0 with 63, and from cni0 of worker-2 to b with 62. The source IP is a's throughout.
simplified:
  - These nodes share one link. Real nodes often have routers between them.

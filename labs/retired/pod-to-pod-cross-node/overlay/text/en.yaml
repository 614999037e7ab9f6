terms:
  - { term: overlay network, chinese: 覆盖网络 }
  - { term: MTU, chinese: 最大传输单元 }
  - { term: Pod IP, chinese: Pod 地址 }
predictions:
  heads:
    ask: What do the two IP headers contain between the nodes?
    options:
      inner: Inner packet
      outer: Outer packet
      source: Source
      destination: Destination
      protocol: Protocol
      a: Pod a
      b: Pod b
      worker-1: worker-1
      worker-2: worker-2
      icmp: ICMP
      udp: UDP
  mtu:
    ask: What is the largest Pod packet, in bytes, that fits through the tunnel?
  big:
    ask: What happens to a 1500-byte packet with Don't Fragment set?
    options:
      lost: It is dropped without any error
      told: It is dropped, and the sender is told the MTU
      cut: It is fragmented and delivered
checks:
  source:
    title: The source addresses
    proves: The outer header names the sending node, and the inner header the sending Pod.
  destination:
    title: The destination addresses
    proves: The network between the nodes needs routes only to nodes.
  protocol:
    title: The protocols
    proves: VXLAN carries the Pod's frame in a UDP packet.
  mtu:
    title: The tunnel's MTU
    proves: The four added headers take 50 bytes.
  big:
    title: The oversized packet
    proves: An ICMP error tells the sender the MTU, so that it can send smaller packets.
messages:
  source:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A Pod creates the inner packet, and a node creates the outer one. Each uses its own address as the source.
  source/pods-outside:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The network between the nodes does not know Pod addresses, so the outer header uses the node's address.
  source/translated:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Encapsulation wraps the original packet without changing its addresses.
  destination:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The outer packet is for the host that unwraps it, and the inner packet is for the host being pinged.
  destination/pods-outside:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The network between the nodes has no route to Pod b, so the outer packet is addressed to its node.
  protocol:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A ping uses ICMP, and VXLAN travels in UDP.
  mtu:
    expected: "{expected} bytes"
    observed: "{answered}"
    next: "Subtract the added headers from 1500: IP (20 bytes), UDP (8), VXLAN (8) and the inner Ethernet header (14)."
  mtu/no-room:
    expected: "{expected} bytes"
    observed: "{answered}"
    next: The outer packet would then exceed the link's MTU. Subtract the added headers, or run `ssh worker-1 ip link show flannel.1`.
  big/lost:
    expected: what the node does with the packet
    observed: you chose a drop without an error
    next: It looks like that when a firewall blocks ICMP. Here, the node's error reaches the sender.
  big/cut:
    expected: what the node does with the packet
    observed: you chose fragmentation
    next: The Don't Fragment flag forbids that, so the node cannot forward the packet.
hints:
  - The inner packet is exactly what the Pod sent. The outer packet is created by one node for the other.
  - The outer IP, UDP and VXLAN headers and the inner Ethernet header must all fit within the 1500 bytes.
  - The inner packet is ICMP from a to b, and the outer one is UDP from worker-1 to worker-2. The MTU is 1500 minus 50, and an oversized packet causes an ICMP error.
simplified:
  - Flannel gives Pods the tunnel's MTU. This lab leaves them at 1500 to show what happens to an oversized packet.

terms:
  - { term: ARP, chinese: 地址解析协议 }
  - { term: MAC address, chinese: MAC 地址 }
  - { term: flooding, chinese: 泛洪 }
predictions:
  frames:
    ask: Which frames cross the bridge during the first ping?
    options:
      first: frame 1
      second: frame 2
      third: frame 3
      fourth: frame 4
      kind: Type
      from: Source MAC
      to: Destination MAC
      reaches: Received by
      arp-request: ARP request
      arp-reply: ARP reply
      echo-request: echo request
      echo-reply: echo reply
      a: a
      b: b
      c: c
      bridge: the bridge
      everybody: broadcast
      b-and-c: b and c
  again:
    ask: Which frames cross the bridge during the second ping?
    options:
      fifth: frame 5
      sixth: frame 6
      kind: Type
      reaches: Received by
      arp-request: ARP request
      arp-reply: ARP reply
      echo-request: echo request
      echo-reply: echo reply
      a: a
      b: b
      c: c
      b-and-c: b and c
checks:
  kind:
    title: The type of each frame
    proves: A Pod must resolve the MAC address with ARP before it can send its first IP packet.
  from:
    title: The source addresses
    proves: The Pod that owns an IP address sends the ARP reply itself.
  to:
    title: The destination addresses
    proves: Only the ARP request is a broadcast, and no frame is addressed to the bridge.
  reaches:
    title: The Pods that receive each frame
    proves: A bridge floods broadcasts, and forwards a frame for a known address to one port.
  again:
    title: The second ping
    proves: Pod a has cached the MAC address of b, and the bridge has learned both ports.
messages:
  kind:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Pod a knows only the IP address of b, but a frame needs a MAC address. Which exchange must come first?
  from:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Pod a sends both requests. Work out which Pod is able to reply to each.
  from/bridge-answers:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge does not resolve the Pods' IP addresses. It floods the request, and the Pod that owns the address replies.
  to:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The sender of an ARP request does not know the destination MAC address yet. After that frame, each sender does.
  to/to-the-bridge:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Pod a is unaware of the bridge. It sends the request to the broadcast address, ff:ff:ff:ff:ff:ff.
  to/through-the-bridge:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A bridge only chooses a port. The frame itself is addressed to the MAC address that ARP returned.
  reaches:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Go through the frames in order, and record which source addresses the bridge has learned by then.
  reaches/always-flooded:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge has already learned the port of b from the ARP reply, so it uses only that port.
  again:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Consider what the neighbor table of a and the bridge's forwarding table contain after the first ping.
  again/asks-again:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Pod a has cached the ARP reply, so it does not ask again. Check with `kubectl exec a -- ip neigh`.
  again/floods-again:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The bridge keeps learned addresses for 300 seconds. Check with `ssh worker-1 bridge fdb show br cni0`.
hints:
  - "Two tables fill up: the neighbor table of a maps IP addresses to MAC addresses, and the bridge maps MAC addresses to ports."
  - The first ping needs an ARP exchange before the echo exchange. Only one of the four frames is a broadcast.
  - The ARP request from a reaches b and c. Then come the ARP reply from b to a, the echo request from a to b, and the echo reply. The second ping repeats only the last two.
simplified:
  - Real Pods also send IPv6 frames, which the simulation omits.

terms:
  - { term: network stack, chinese: 网络栈 }
  - { term: loopback address, chinese: 回环地址 }
  - { term: netfilter, chinese: 网络过滤框架 }
predictions:
  calls:
    ask: What happens to the first packet of each request?
    options:
      sidecar-localhost: "sidecar: curl localhost:8080"
      sidecar-address: "sidecar: curl IP-OF-PAIR:8080"
      other-localhost: "other: curl localhost:8080"
      other-address: "other: curl IP-OF-PAIR:8080"
      device: Interface
      from: Source address
      end: Result
      lo: lo
      eth0: eth0
      loopback: 127.0.0.1
      pair: IP of pair
      other: IP of other
      answer: reaches the server
      refused: connection refused
  hooks:
    ask: In which order does a packet from sidecar to localhost pass these hooks?
    options:
      input: "INPUT: addressed to a local process"
      output: "OUTPUT: created by a local process"
      prerouting: "PREROUTING: just arrived on an interface"
      postrouting: "POSTROUTING: about to leave on an interface"
checks:
  device:
    title: The outgoing interface
    proves: A packet for any of the Pod's own addresses goes through lo and stays in the Pod.
  from:
    title: The source address
    proves: The kernel picks a source address that suits the destination.
  end:
    title: The result of each request
    proves: The containers of a Pod share their ports, and each Pod has its own localhost.
  hooks:
    title: The order of the hooks
    proves: A local packet passes the two sending hooks and then the two receiving hooks.
messages:
  device:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Check whether the destination is an address of the sender's own Pod. Only packets for other destinations use eth0.
  device/out-and-back:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Both containers are in one network namespace, so a packet for localhost has no reason to leave it.
  device/own-address:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The kernel first checks whether the destination is one of its own addresses, even one assigned to eth0. Run `ip route get` with that address in the Pod.
  from:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A packet for 127.0.0.1 has that address as its source. A packet for a Pod IP has the sending Pod's IP.
  from/always-loopback:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The source depends on the destination address, not on the interface. Run `ip route get` with the Pod's IP and read src.
  end:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The server is on localhost only for containers that share its network namespace. Check which Pod sends each request.
  end/shared:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Each Pod has its own loopback interface, even on the same node. Nothing listens on port 8080 inside the Pod other.
  hooks:
    expected: the order in which the packet passes the hooks
    observed: "{first} before {second}"
    next: The packet is created, leaves through lo, arrives on lo and is delivered. Match one hook to each step.
hints:
  - The containers of one Pod behave like processes on one machine. A different Pod behaves like a different machine.
  - For each request, ask whether the destination is one of the sender's own addresses. 127.0.0.1 always is.
  - Only the request from other to pair's IP uses eth0, and only other's request to localhost is refused. The hooks are OUTPUT, POSTROUTING, PREROUTING, INPUT.
simplified:
  - The lab follows only the first packet of each connection and the reply to it.

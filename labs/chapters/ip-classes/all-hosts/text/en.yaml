terms:
  - { term: multicast, chinese: 组播 }
  - { term: route, chinese: 路由 }
  - { term: longest prefix match, chinese: 最长前缀匹配 }
checks:
  cameras:
    title: Both cameras reply to a ping to 224.0.0.1
    proves: A multicast leaves through one interface, which the routing table selects, and stays on that link.
  vault:
    title: The host vault does not reply to a ping to 224.0.0.1
    proves: Every host receives the packet, and each decides whether to reply.
  unicast:
    title: The monitor keeps its default route, and can still ping vault (10.40.0.50) and web (198.51.100.10)
    proves: A route for multicast does not affect other destinations.
messages:
  cameras/route:
    expected: the ping to leave on the cameras' link
    next: Run `ip route get 224.0.0.1` on `monitor`. Which interface does it name, and which route chose it?
  cameras:
    expected: replies from both cameras
    next: The ping arrives on the right link. Compare the output of `sysctl -a | grep icmp_echo` on each camera and on `vault`.
  vault:
    expected: no reply from the vault
    next: Run `sysctl -a | grep icmp_echo` on `vault`, and compare it with the same command on `monitor`.
  unicast:
    expected: replies to ordinary pings
    next: Ping `vault` and `web` from `monitor`, and follow the packet that fails in the Network view (under ⋯).
  unicast/default:
    expected: the monitor's default route through 10.41.0.1
    next: Run `ip route` on `monitor`. Where would a packet for the internet go now?
phrases:
  vault-replies: a reply from vault
  no-replies: replies from no host
  replies: replies from {hosts}
hints:
  - Send the ping and look at the Network view (under ⋯), or run `ip route get 224.0.0.1` on `monitor`. Which link does the packet take?
  - The monitor needs a route for multicast through the interface on the cameras' link. Then check one kernel setting on all three other hosts of that link.
  - On `monitor`, run `ip route add 224.0.0.0/4 dev eth0`. Set `net.ipv4.icmp_echo_ignore_broadcasts` to 0 on both cameras and to 1 on `vault`.

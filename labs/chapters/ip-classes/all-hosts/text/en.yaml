terms:
  - { term: multicast, chinese: 组播 }
  - { term: route, chinese: 路由 }
  - { term: longest prefix match, chinese: 最长前缀匹配 }
steps:
  cameras: |-
    `monitor` looks for cameras on 10.40.0.0/24 with this ping, and finds none. Get the hosts `camera-1` and `camera-2` to reply.

    `ssh worker-1 ip netns exec monitor ping -c 2 224.0.0.1`
  vault: The host `vault` replies too, although it is no camera. Hide it from this search.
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
    happened: The ping reached neither camera.
    next: Find out on `monitor` where a packet for 224.0.0.1 goes.
  cameras:
    expected: replies from both cameras
    happened: The ping takes the right link, but at least one camera did not reply.
    next: Compare the kernel's ICMP settings on each camera and on `vault`.
  vault:
    expected: no reply from the vault
    happened: "`vault` replied to the multicast ping."
    next: Run `sysctl -a | grep icmp_echo` on `vault`, and compare it with the same command on `monitor`.
  unicast:
    expected: replies to ordinary pings
    happened: An ordinary ping from `monitor` to `vault` or `web` now fails.
    next: Undo that command, and change only what affects 224.0.0.1.
  unicast/default:
    expected: the monitor's default route through 10.41.0.1
    happened: "`monitor` no longer sends internet traffic through 10.41.0.1 by default."
    next: Run `ip route` on `monitor`. Where would a packet for the internet go now?
phrases:
  vault-replies: a reply from vault
  no-replies: replies from no host
  replies: replies from {hosts}
facts:
  route: "`monitor` sends the ping by its default route, away from the cameras' link."
  ignored: With `icmp_echo_ignore_broadcasts` at 1, a host ignores pings to a multicast address.
milestones:
  route:
    gained: The ping now leaves on the cameras' link.
    lost: The ping no longer leaves on the cameras' link.
  listens:
    gained: "`{name}` no longer ignores multicast pings."
    lost: "`{name}` ignores multicast pings again."
hints:
  - Send the ping and look at the Network view (under ⋯), or run `ip route get 224.0.0.1` on `monitor`. Which link does the packet take?
  - The monitor needs a route for multicast through the interface on the cameras' link. Then check one kernel setting on all three other hosts of that link.
  - On `monitor`, run `ip route add 224.0.0.0/4 dev eth0`. Set `net.ipv4.icmp_echo_ignore_broadcasts` to 0 on both cameras and to 1 on `vault`.

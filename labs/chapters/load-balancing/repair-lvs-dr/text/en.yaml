terms:
  - { term: ARP, chinese: 地址解析协议 }
  - { term: director, chinese: 调度器（LVS） }
steps:
  arp: |-
    `director` should balance the VIP 172.30.5.100:80 over `web-1` and `web-2`, but counts no connections. Find out why, and make sure that they always reach it first.

    `ssh worker-1 'ip netns exec client nc -zv -w 1 172.30.5.100 80; ip netns exec director ipvsadm -Ln'`
  balanced: |-
    `director` now gets every connection, which uncovers more faults. Have each server handle half of them by direct routing.

    `ssh worker-1 'ip -n client neigh flush all; for i in 1 2; do ip netns exec client nc -zv -w 1 172.30.5.100 80; done'`
checks:
  arp:
    title: The real servers do not claim the VIP in ARP
    proves: A client sends its packets to whichever host it has learned for the VIP, from a reply or from a request.
  balanced:
    title: Each server gets half of the connections by direct routing
    proves: In DR mode the packet keeps the VIP as its destination, so every real server needs that address.
messages:
  arp/reply:
    expected: only the director to reply to ARP for the VIP
    happened: Connections can still bypass `director`.
    next: How does `client` find the VIP on its link, and which host does it find?
  arp/request:
    expected: no ARP request from a server with the VIP as its sender
    happened: A real server named the VIP as the sender of its own ARP request.
    next: Compare `sysctl -a | grep arp_` in the two servers.
  balanced/direct:
    expected: the director to forward every connection by direct routing
    happened: "`director` did not forward every connection by direct routing."
    next: Read the Forward column of `ipvsadm -Ln`, and check whose MAC address `ip -n client neigh` has for the VIP.
  balanced/open:
    expected: eight successful connections
    happened: "`director` used direct routing, but connections still failed."
    next: Find the server at which they fail, and compare it with the other.
  balanced/exact:
    expected: the same weight for both servers
    happened: The servers' shares are not exactly equal.
    next: The first few connections look right, but the shares drift over many. Check the Weight column of `ipvsadm -Ln`.
  balanced:
    expected: four connections at each server
    happened: "Of eight connections: {found}."
    next: Check that `ipvsadm -Ln` lists both servers with the same weight, and that no server claims the VIP in ARP.
  lost-server:
    expected: "`director` to reach port 80 of `web-1`"
    observed: a failed connection
    happened: "`director` can no longer connect to `web-1`."
    next: Undo that command. Both servers must stay in service.
  lost-vip:
    expected: the VIP among the addresses of `web-1`
    observed: only other addresses
    happened: "`web-1` no longer has the VIP, so it drops the packets that `director` forwards."
    next: Undo that command. A real server needs the VIP, but must not announce it.
phrases:
  reply: a reply from {name}
  request: such a request from {name}
facts:
  arp: With `arp_ignore` at 0, a host replies to ARP requests for any of its addresses, even one on `lo`.
  mode: The director uses NAT (`Masq`) for a server, instead of direct routing.
  vip: "`web-2` does not have the VIP among its addresses."
hints:
  - Run `ip netns exec client arping -c 1 172.30.5.100`. How many hosts reply, and which of them should?
  - "Compare the two servers: their addresses, their `arp_ignore` and `arp_announce` settings, and their lines in `ipvsadm -Ln`."
  - "`web-1` needs `net.ipv4.conf.all.arp_ignore=1` and `net.ipv4.conf.all.arp_announce=2`. `web-2` needs 172.30.5.100/32 on `lo`, and the director must reach it with `-g`, which you can set with `ipvsadm -e`."
simplified:
  - The servers are `nc -lk` processes, which accept connections but do not speak HTTP.
  - "`web-1` always replies to ARP first. On a real network the winner can change, so the fault comes and goes."

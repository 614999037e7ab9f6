terms:
  - { term: ARP, chinese: 地址解析协议 }
  - { term: director, chinese: 调度器（LVS） }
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
    next: Run `ip netns exec client arping -c 1 172.30.5.100` and count the replies. Why do the two servers behave differently?
  arp/request:
    expected: no ARP request from a server with the VIP as its sender
    next: Empty the ARP caches and connect, with ARP shown in the Network view (under ⋯). Which sender does that server name? Compare the two servers' `arp_` settings.
  balanced/direct:
    expected: the director to forward every connection by direct routing
    next: Read the Forward column of `ipvsadm -Ln`, and check whose MAC address `ip -n client neigh` has for the VIP.
  balanced/open:
    expected: eight successful connections
    next: A server accepts only packets for its own addresses. Compare `ip addr` in the two servers.
  balanced/exact:
    expected: the same weight for both servers
    next: The first few connections look right, but the shares drift over many. Check the Weight column of `ipvsadm -Ln`.
  balanced:
    expected: four connections at each server
    next: Check that `ipvsadm -Ln` lists both servers with the same weight, and that no server claims the VIP in ARP.
phrases:
  reply: a reply from {name}
  request: such a request from {name}
hints:
  - Run `ip netns exec client arping -c 1 172.30.5.100`. How many hosts reply, and which of them should?
  - "Compare the two servers: their addresses, their `arp_ignore` and `arp_announce` settings, and their lines in `ipvsadm -Ln`."
  - "`web-1` needs `net.ipv4.conf.all.arp_ignore=1` and `net.ipv4.conf.all.arp_announce=2`. `web-2` needs 172.30.5.100/32 on `lo`, and the director must reach it with `-g`, which you can set with `ipvsadm -e`."
simplified:
  - The servers are `nc -lk` processes, which accept connections but do not speak HTTP.
  - "`web-1` always replies to ARP first. On a real network the winner can change, so the fault comes and goes."

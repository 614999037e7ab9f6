terms:
  - { term: MTU, chinese: 最大传输单元 }
checks:
  downloads:
    title: Large responses arrive in both directions
    proves: TCP finds the path's MTU only if the ICMP error reaches the sender.
  limits:
    title: eth0 keeps its MTU of 1400 on both nodes, and neither node replies to a ping
    proves: ICMP has many types, and a firewall can treat them differently.
messages:
  downloads:
    expected: "`client` to download the report"
    observed: client cannot download it from web
    next: In the Network view (under ⋯), find the packet that the server's node sends after it drops the large one. Does it arrive?
  downloads/all:
    expected: the download to work between new Pods, in the other direction
    observed: new-client cannot download it from new-web
    next: Either node can be the one that has to report the MTU. Compare `iptables -S OUTPUT` on the two, and check whether your change covers new Pods.
  limits/mtu:
    expected: an MTU of 1400 on `eth0`
    next: The network cannot carry larger packets. Restore the MTU, and let the senders discover it.
  limits/ping:
    expected: no reply to a ping
    observed: a reply from {found}
    next: Keep dropping the replies to pings, and accept only the ICMP type that reports an MTU.
hints:
  - The Pods have an MTU of 1500. What should a node do with a packet that is too large for its `eth0`?
  - It sends the ICMP error "fragmentation needed". The node creates that packet itself, so look at `iptables -S OUTPUT`.
  - On both nodes, run `iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT`.

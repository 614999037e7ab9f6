terms:
  - { term: LVS, chinese: Linux 虚拟服务器 }
  - { term: director, chinese: 调度器（LVS） }
steps:
  connects: |-
    Customers need one address for `web-1` (10.20.0.11) and `web-2` (10.20.0.12), which listen on port 8080 behind `director` (10.20.0.1). Publish both at 198.51.100.80:80 with IPVS in NAT mode, and get their replies back to `client`.

    `ssh worker-1 ip netns exec client nc -zv -w 1 198.51.100.80 80`
  weights: "`web-1` (10.20.0.11) is the larger server. Give it three connections for each one that `web-2` (10.20.0.12) gets."
checks:
  connects:
    title: The client connects to the VIP through IPVS in NAT mode
    proves: NAT works only if the replies return through the director, which restores the VIP as their source.
  weights:
    title: web-1 gets three times as many connections as web-2
    proves: Weighted round robin distributes connections in proportion to the weights.
messages:
  connects/vip:
    expected: packets for 198.51.100.80 to reach the director
    happened: No packet for 198.51.100.80 reached `director`.
    next: Run `ip netns exec client arping -c 1 198.51.100.80`. Does any host claim the VIP?
  connects/nat:
    expected: IPVS to forward port 80 of the VIP in NAT mode
    happened: Packets reached `director`, but IPVS did not forward them all in NAT mode.
    next: Run `ipvsadm -Ln` in `director`. Are both real servers listed, and what does the Forward column say?
  connects/route:
    expected: the servers to send their replies to the director
    happened: "A request arrived, but its reply was lost: {found}."
    next: Run `ip route get 198.51.100.2` in that host. Where should the reply go?
  connects/forward:
    expected: the director to forward the replies
    happened: A host dropped a packet instead of passing it on.
    next: Replies must cross `director`. Which kernel setting lets it act as a router?
  connects:
    expected: eight successful connections
    happened: Not all of the client's eight connections succeeded.
    next: Check the addresses and ports in `ipvsadm -Ln`. The servers listen on port 8080.
  weights/exact:
    expected: weights in the ratio 3 to 1
    happened: The servers' shares are not exactly 3 to 1.
    next: The first few connections look right, but the shares drift over many. Check the Weight column of `ipvsadm -Ln`.
  weights:
    expected: six of eight connections at web-1 and two at web-2
    happened: "Of eight connections: {found}."
    next: "Only connections that succeed count. Check the Weight column of `ipvsadm -Ln`, and the scheduler: `rr` gives every server an equal share."
phrases:
  no-packet: no packet reaches the director
  no-route: "{host} has no route to the client"
milestones:
  virtual:
    gained: IPVS now has the virtual server.
  real:
    gained: "{name} is now a real server in NAT mode."
  return:
    gained: "`{name}` now sends its replies to `director`."
  forwards:
    gained: "`director` now forwards packets."
hints:
  - Follow one connection. The request must reach the director, IPVS must choose a server, and the reply must return through the director. The Network view (under ⋯) shows where a packet stops.
  - The director needs the VIP on `eth0`, a virtual server with the scheduler `wrr`, two real servers, and IP forwarding. Each server needs a default route.
  - In `director`, run `ipvsadm -A -t 198.51.100.80:80 -s wrr` and `ipvsadm -a -t 198.51.100.80:80 -r 10.20.0.11:8080 -m -w 3`, then add `web-2` with `-w 1`. In each server, run `ip route add default via 10.20.0.1`.
simplified:
  - The servers are `nc -lk` processes, which accept connections but do not speak HTTP.

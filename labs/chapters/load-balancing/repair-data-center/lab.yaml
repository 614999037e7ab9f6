schema: workbook.lab/v2
version: 3
seed: 809
answer: commands
claims: [000-58, 000-59, 000-60, 000-63, 000-65]
cluster: { workers: 1 }
setUp:
  - ssh worker-1 'ip netns add core; ip -n core link set lo up; ip netns exec core sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip netns add nat; ip -n nat link set lo up; ip netns exec nat sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip netns add border; ip -n border link set lo up; ip netns exec border sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip netns add internet; ip -n internet link set lo up; ip netns exec internet sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip netns add tor-1; ip -n tor-1 link set lo up; ip netns exec tor-1 sysctl -qw net.ipv4.ip_forward=0; ip -n tor-1 link add br0 type bridge; ip -n tor-1 link set br0 up'
  - ssh worker-1 'ip netns add srv-1; ip -n srv-1 link set lo up; ip netns exec srv-1 sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip -n srv-1 link add eth0 type veth peer name to-srv-1 netns tor-1; ip -n tor-1 link set to-srv-1 master br0 up; ip -n srv-1 addr add 10.1.1.10/24 dev eth0; ip -n srv-1 link set eth0 up'
  - ssh worker-1 ip netns exec srv-1 ip route add default via 10.1.1.1
  - ssh worker-1 'ip netns exec srv-1 nc -lk 22 &'
  - ssh worker-1 'ip netns add tor-2; ip -n tor-2 link set lo up; ip netns exec tor-2 sysctl -qw net.ipv4.ip_forward=0; ip -n tor-2 link add br0 type bridge; ip -n tor-2 link set br0 up'
  - ssh worker-1 'ip netns add srv-2; ip -n srv-2 link set lo up; ip netns exec srv-2 sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip -n srv-2 link add eth0 type veth peer name to-srv-2 netns tor-2; ip -n tor-2 link set to-srv-2 master br0 up; ip -n srv-2 addr add 10.1.2.10/24 dev eth0; ip -n srv-2 link set eth0 up'
  - ssh worker-1 ip netns exec srv-2 ip route add default via 10.1.2.1
  - ssh worker-1 'ip netns exec srv-2 nc -lk 22 &'
  - ssh worker-1 'ip -n tor-1 link add uplink type veth peer name rack1 netns core; ip -n tor-1 link set uplink up; ip -n core link set rack1 up; ip -n core addr add 10.1.1.1/24 dev rack1'
  - ssh worker-1 'ip -n tor-2 link add uplink type veth peer name rack2 netns core; ip -n tor-2 link set uplink up; ip -n core link set rack2 up; ip -n core addr add 10.1.2.1/24 dev rack2'
  - ssh worker-1 'ip -n core link add outside type veth peer name inside netns nat; ip -n core link set outside up; ip -n core addr add 10.1.0.2/30 dev outside; ip -n nat link set inside up; ip -n nat addr add 10.1.0.1/30 dev inside'
  - ssh worker-1 'ip -n nat link add outside type veth peer name inside netns border; ip -n nat link set outside up; ip -n nat addr add 203.0.113.2/30 dev outside; ip -n border link set inside up; ip -n border addr add 203.0.113.1/30 dev inside'
  - ssh worker-1 'ip -n border link add outside type veth peer name eth0 netns internet; ip -n border link set outside up; ip -n border addr add 198.51.100.1/24 dev outside; ip -n internet link set eth0 up; ip -n internet addr add 198.51.100.7/24 dev eth0'
  - ssh worker-1 ip netns exec core sysctl -qw net.ipv4.ip_forward=1
  - ssh worker-1 ip netns exec nat sysctl -qw net.ipv4.ip_forward=1
  - ssh worker-1 ip netns exec border sysctl -qw net.ipv4.ip_forward=1
  - ssh worker-1 ip netns exec tor-1 ip link set uplink master br0
  - ssh worker-1 ip netns exec core ip route add default via 10.1.0.1
  - ssh worker-1 ip netns exec nat ip route add default via 203.0.113.1
  - ssh worker-1 ip netns exec nat ip route add 10.1.1.0/24 via 10.1.0.2
  - ssh worker-1 ip netns exec nat iptables -t nat -A POSTROUTING -s 10.1.1.0/24 -o outside -j MASQUERADE
  - ssh worker-1 ip netns exec internet ip route add default via 198.51.100.1
  - ssh worker-1 'ip netns exec internet nc -lk 443 &'
  - sleep 45
durationSeconds: 60

replayPictures:
  - { view: journey, for: [racks, internet] }

picture:
  view: packets
  calls:
    - from: worker-1:srv-2
      via: core
      to: worker-1:srv-1
      label: TCP 22
      command: nc -z -w 1 $IP 22
      keepsSource: true
    - from: worker-1:srv-2
      via: nat
      to: worker-1:internet
      label: TCP 443
      command: nc -z -w 1 $IP 443
      later: true
    - from: worker-1:srv-1
      via: nat
      to: worker-1:internet
      label: TCP 443
      command: nc -z -w 1 $IP 443
      later: true
  facts:
    port:
      source: worker-1
      value: master br0
      lacks: uplink*master br0
      look: ssh worker-1 ip -n tor-2 link
      hides: [call 1]
    masquerade:
      source: worker-1
      value: [10.1.1.0/24*MASQUERADE, MASQUERADE*10.1.1.0/24]
      lacks: 10.1.2.0/24*MASQUERADE
      look: ssh worker-1 ip netns exec nat iptables-save
      hides: [call 2]
    route:
      source: worker-1
      value: 10.1.1.0/24 via 10.1.0.2
      lacks: 10.1.2.0/24 via
      look: ssh worker-1 ip -n nat route
      hides: [call 2]

checks:
  - { id: racks, points: 2, code: true }
  - { id: internet, points: 2, code: true }
  - { id: private, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }
prerequisites: { internet: [racks] }

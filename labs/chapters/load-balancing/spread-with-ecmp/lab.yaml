schema: workbook.lab/v2
version: 3
seed: 808
answer: commands
cluster: { workers: 1 }
setUp:
  - ssh worker-1 'ip netns add router; ip -n router link set lo up; ip netns exec router sysctl -qw net.ipv4.ip_forward=0; ip -n router link add br0 type bridge; ip -n router link set br0 up'
  - ssh worker-1 'ip netns add office; ip -n office link set lo up; ip netns exec office sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 ip netns exec office ip link add eth0 type veth peer name eth0 netns router
  - ssh worker-1 ip netns exec office ip addr add 198.51.100.2/24 dev eth0
  - ssh worker-1 ip netns exec router ip addr add 198.51.100.1/24 dev eth0
  - ssh worker-1 ip netns exec router ip addr add 10.40.0.1/24 dev br0
  - ssh worker-1 ip netns exec office ip link set eth0 up
  - ssh worker-1 ip netns exec router ip link set eth0 up
  - ssh worker-1 ip netns exec office ip route add default via 198.51.100.1
  - ssh worker-1 ip netns exec router sysctl -qw net.ipv4.ip_forward=1
  - ssh worker-1 'ip netns add lb-1; ip -n lb-1 link set lo up; ip netns exec lb-1 sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip -n lb-1 link add eth0 type veth peer name to-lb-1 netns router; ip -n router link set to-lb-1 master br0 up; ip -n lb-1 addr add 10.40.0.11/24 dev eth0; ip -n lb-1 link set eth0 up'
  - ssh worker-1 ip netns exec lb-1 ip route add default via 10.40.0.1
  - ssh worker-1 'ip netns exec lb-1 nc -lk 443 &'
  - ssh worker-1 'ip netns add lb-2; ip -n lb-2 link set lo up; ip netns exec lb-2 sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip -n lb-2 link add eth0 type veth peer name to-lb-2 netns router; ip -n router link set to-lb-2 master br0 up; ip -n lb-2 addr add 10.40.0.12/24 dev eth0; ip -n lb-2 link set eth0 up'
  - ssh worker-1 ip netns exec lb-2 ip route add default via 10.40.0.1
  - ssh worker-1 'ip netns exec lb-2 nc -lk 443 &'
  - ssh worker-1 'ip netns add lb-3; ip -n lb-3 link set lo up; ip netns exec lb-3 sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip -n lb-3 link add eth0 type veth peer name to-lb-3 netns router; ip -n router link set to-lb-3 master br0 up; ip -n lb-3 addr add 10.40.0.13/24 dev eth0; ip -n lb-3 link set eth0 up'
  - ssh worker-1 ip netns exec lb-3 ip route add default via 10.40.0.1
  - ssh worker-1 'ip netns exec lb-3 nc -lk 443 &'
  - ssh worker-1 ip netns exec lb-1 ip addr add 203.0.113.80/32 dev lo
  - ssh worker-1 ip netns exec lb-2 ip addr add 203.0.113.80/32 dev lo
  - ssh worker-1 ip netns exec router ip route add 203.0.113.80/32 via 10.40.0.11
  - sleep 45
durationSeconds: 60

picture:
  view: shares
  command: ssh worker-1 ip netns exec office nc -zv -w 1 203.0.113.80 443
  service: router
  among: directors
  splits: [{ label: "203.0.113.80:443", count: 40, wanted: { lb-1: some, lb-2: some, lb-3: some } }]

checks:
  - { id: spread, points: 2, code: true }
  - { id: weights, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { weights: [spread] }

replies:
  milestones:
    - check: spread
      message: address
      command: ssh worker-1 ip -n lb-3 addr
      matches: 203\.0\.113\.80/
    - check: spread
      message: hops
      command: ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -c 'via 10.40.0.1[123] '
      matches: ^3$
    - check: spread
      message: hash
      command: ssh worker-1 ip netns exec router sysctl net.ipv4.fib_multipath_hash_policy
      matches: 1$

schema: workbook.lab/v2
version: 3
seed: 807
answer: commands
cluster: { workers: 1 }
setUp:
  - ssh worker-1 'ip netns add server; ip -n server link set lo up; ip netns exec server sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 'ip netns add storage; ip -n storage link set lo up; ip netns exec storage sysctl -qw net.ipv4.ip_forward=0'
  - ssh worker-1 ip netns exec storage ip link add bond0 type bond mode balance-xor xmit_hash_policy layer3+4 miimon 100
  - ssh worker-1 ip netns exec server ip link add eth0 type veth peer name port0 netns storage
  - ssh worker-1 ip netns exec server ip link set eth0 up
  - ssh worker-1 ip netns exec storage ip link set port0 master bond0
  - ssh worker-1 ip netns exec server ip link add eth1 type veth peer name port1 netns storage
  - ssh worker-1 ip netns exec server ip link set eth1 up
  - ssh worker-1 ip netns exec storage ip link set port1 master bond0
  - ssh worker-1 ip netns exec storage ip addr add 10.30.0.1/24 dev bond0
  - ssh worker-1 ip netns exec storage ip link set bond0 up
  - ssh worker-1 ip netns exec server ip addr add 10.30.0.10/24 dev eth0
  - ssh worker-1 'ip netns exec storage nc -lk 873 &'
  - sleep 45
durationSeconds: 60

picture:
  view: shares
  command: ssh worker-1 ip netns exec server nc -zv -w 1 10.30.0.1 873
  service: server
  among: links
  splits: [{ label: "10.30.0.1:873", count: 16, wanted: { eth0: some, eth1: some } }]
checks:
  - { id: spread, points: 2, code: true }
  - { id: failover, points: 2, code: true }
  - id: storage
    guard: true
    conditions:
      - command: ssh worker-1 ip netns exec storage cat /proc/net/bonding/bond0
        matches: "xor[^]*layer3\\+4[^]*Interface: port0[^]*Interface: port1"
      # A port also loses its carrier when the server's end is down, which is no change to storage.
      - each: [port0, port1]
        command: ssh worker-1 ip -n storage link show <<id>>
        matches: "[<,]UP[,>]"
  - { id: others, scope: true }
prerequisites: { failover: [spread] }

replies:
  milestones:
    - check: spread
      message: created
      command: ssh worker-1 ip -n server -br link
      matches: bond0
    - check: spread
      message: joined
      each: [eth0, eth1]
      command: ssh worker-1 ip -n server link show <<id>>
      matches: master bond0

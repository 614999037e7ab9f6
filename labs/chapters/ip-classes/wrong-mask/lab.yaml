schema: workbook.lab/v2
version: 2
seed: 1105
answer: commands
views: [network, address]
setUp:
  - ssh worker-1 'ip netns add switch; ip -n switch link add br0 type bridge; ip -n switch link set br0 up; ip netns add router; ip -n router link set lo up; ip -n router link add eth0 type veth peer name to-router netns switch; ip -n switch link set to-router master br0 up; ip -n router link set eth0 up; ip -n router addr add 172.20.4.1/22 dev eth0; ip netns add server; ip -n server link set lo up; ip -n server link add eth0 type veth peer name eth1 netns router; ip -n server link set eth0 up; ip -n router link set eth1 up; ip -n router addr add 172.20.9.1/24 dev eth1; ip -n server addr add 172.20.9.10/24 dev eth0; ip -n server route add default via 172.20.9.1; ip netns add pc-1; ip -n pc-1 link set lo up; ip -n pc-1 link add eth0 type veth peer name to-pc-1 netns switch; ip -n switch link set to-pc-1 master br0 up; ip -n pc-1 link set eth0 up; ip -n pc-1 addr add 172.20.4.20/22 dev eth0; ip netns add pc-2; ip -n pc-2 link set lo up; ip -n pc-2 link add eth0 type veth peer name to-pc-2 netns switch; ip -n switch link set to-pc-2 master br0 up; ip -n pc-2 link set eth0 up; ip -n pc-2 addr add 172.20.6.30/24 dev eth0; ip netns add pc-3; ip -n pc-3 link set lo up; ip -n pc-3 link add eth0 type veth peer name to-pc-3 netns switch; ip -n switch link set to-pc-3 master br0 up; ip -n pc-3 link set eth0 up; ip -n pc-3 addr add 172.20.5.40/16 dev eth0; ip -n pc-1 route add default via 172.20.4.1; ip -n pc-3 route add default via 172.20.4.1'
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  link: { cidr: 172.20.4.0/22, gateway: 172.20.4.1 }
  calls:
    - { from: "worker-1:pc-1", via: router, to: "worker-1:server" }
    - { from: "worker-1:pc-2", via: router, to: "worker-1:server" }
    - { from: "worker-1:pc-3", via: router, to: "worker-1:server" }
  facts:
    narrow:
      source: worker-1
      value: [172.20.6.30/24, 172.20.6.0/24]
      look: ssh worker-1 ip netns exec pc-2 ip addr
      hides: [call 2]
    wide:
      source: worker-1
      value: [172.20.5.40/16, 172.20.0.0/16]
      look: ssh worker-1 ip netns exec pc-3 ip addr
      hides: [call 3]
    healthy: { source: worker-1, value: 172.20.4.20/22, look: ssh worker-1 ip netns exec pc-1 ip addr, hides: [call 1] }

checks:
  - { id: masks, points: 2, code: true }
  - { id: reach, points: 2, code: true }
  - { id: router, guard: true, code: true }
  - { id: others, scope: true }
prerequisites: { reach: [masks] }

replies:
  milestones:
    - check: masks
      message: server
      each: [pc-1, pc-2, pc-3]
      ping: { from: "worker-1:<<id>>", to: "worker-1:server", address: 172.20.9.10 }
    - check: masks
      message: prefix
      each: [pc-2, pc-3]
      command: ssh worker-1 ip -n <<id>> -br addr show eth0
      matches: /22\b
    - check: reach
      message: server
      each: [pc-1, pc-2, pc-3]
      ping: { from: "worker-1:<<id>>", to: "worker-1:server", address: 172.20.9.10 }
    - check: masks
      message: gateway
      each: [pc-1, pc-2, pc-3]
      command: &gateway ssh worker-1 ip -n <<id>> route | grep ^default | grep -vw 172.20.4.1 | wc -l
      matches: ^0
    - { check: reach, message: gateway, each: [pc-1, pc-2, pc-3], command: *gateway, matches: ^0 }

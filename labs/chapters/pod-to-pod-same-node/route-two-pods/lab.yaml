schema: workbook.lab/v2
version: 2
seed: 2906
answer: commands
setUp:
  - ssh worker-1 'ip netns add front; ip -n front link set lo up; ip link add veth-front type veth peer name eth0 netns front; ip link set veth-front up; ip -n front link set eth0 up; ip netns add back; ip -n back link set lo up; ip link add veth-back type veth peer name eth0 netns back; ip link set veth-back up; ip -n back link set eth0 up'
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  diagnosis: false
  calls: [{ from: "worker-1:front", via: worker-1, to: "worker-1:back" }]

checks:
  - { id: pods, points: 2, code: true }
  - { id: routed, points: 2, code: true }
  - id: bare
    guard: true
    conditions:
      - command: ssh worker-1 ip -br addr | grep -E '^veth-.* [0-9.]+/|169.254.1.1/'; ssh worker-1 bridge link | grep veth-
        matches: ^$
  - { id: others, scope: true }
prerequisites: { routed: [pods] }

replies:
  milestones:
    - check: pods
      message: address
      each: { front: 10.77.0.5/32, back: 10.77.3.9/32 }
      command: ssh worker-1 ip -n <<id>> addr show eth0
      matches: <<value>>
    - check: pods
      message: gateway
      each: [front, back]
      command: ssh worker-1 ip -n <<id>> route
      matches: default via 169\.254\.1\.1\b
    - check: routed
      message: arp
      each: [front, back]
      command: ssh worker-1 sysctl net.ipv4.conf.veth-<<id>>.proxy_arp
      matches: 1$
    - check: routed
      message: route
      each: { front: 10.77.0.5, back: 10.77.3.9 }
      command: ssh worker-1 ip route get <<value>>
      matches: dev veth-<<id>>

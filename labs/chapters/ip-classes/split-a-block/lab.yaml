schema: workbook.lab/v2
version: 2
seed: 1106
answer: commands
views: [network, address]
setUp:
  - ssh worker-1 'ip netns add router; ip -n router link set lo up; ip netns add office; ip -n office link set lo up; ip -n office link add eth0 type veth peer name eth1 netns router; ip -n office link set eth0 up; ip -n router link set eth1 up; ip netns add workshop; ip -n workshop link set lo up; ip -n workshop link add eth0 type veth peer name eth2 netns router; ip -n workshop link set eth0 up; ip -n router link set eth2 up'
  - sleep 45
durationSeconds: 60

picture:
  view: subnets
  node: worker-1
  block: 192.168.40.0/24
  router: router
  links: [{ host: office, interface: eth1, hosts: 100 }, { host: workshop, interface: eth2, hosts: 15 }]

checks:
  - { id: subnets, points: 2, code: true }
  - { id: reach, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { reach: [subnets] }

replies:
  milestones:
    - check: subnets
      message: office
      command: ssh worker-1 ip -n router -br addr show eth1
      matches: 192\.168\.40\.(?!0/|127/|128/|255/)\d+/25
    - check: subnets
      message: workshop
      command: ssh worker-1 ip -n router -br addr show eth2
      matches: 192\.168\.40\.\d+/27

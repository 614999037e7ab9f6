schema: workbook.lab/v2
version: 3
seed: 1107
answer: commands
views: [network, address]
setUp:
  - ssh worker-1 'ip netns add switch; ip -n switch link add br0 type bridge; ip -n switch link set br0 up; ip netns add router; ip -n router link set lo up; ip -n router link add eth0 type veth peer name to-router netns switch; ip -n switch link set to-router master br0 up; ip -n router link set eth0 up; ip -n router addr add 10.30.0.1/24 dev eth0; ip netns add web; ip -n web link set lo up; ip -n web link add eth0 type veth peer name eth1 netns router; ip -n web link set eth0 up; ip -n router link set eth1 up; ip -n router addr add 198.51.100.1/24 dev eth1; ip -n web addr add 198.51.100.10/24 dev eth0; ip -n web route add default via 198.51.100.1; ip netns add dhcp; ip -n dhcp link set lo up; ip -n dhcp link add eth0 type veth peer name to-dhcp netns switch; ip -n switch link set to-dhcp master br0 up; ip -n dhcp link set eth0 up; ip -n dhcp addr add 10.30.0.2/24 dev eth0; ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.101,12h --dhcp-option=option:router,10.30.0.1; ip netns add pc-1; ip -n pc-1 link set lo up; ip -n pc-1 link add eth0 type veth peer name to-pc-1 netns switch; ip -n switch link set to-pc-1 master br0 up; ip -n pc-1 link set eth0 up; ip netns exec pc-1 dhcpcd -1 eth0 2>/dev/null; ip netns add pc-2; ip -n pc-2 link set lo up; ip -n pc-2 link add eth0 type veth peer name to-pc-2 netns switch; ip -n switch link set to-pc-2 master br0 up; ip -n pc-2 link set eth0 up; ip netns exec pc-2 dhcpcd -1 eth0 2>/dev/null; ip netns add pc-3; ip -n pc-3 link set lo up; ip -n pc-3 link add eth0 type veth peer name to-pc-3 netns switch; ip -n switch link set to-pc-3 master br0 up; ip -n pc-3 link set eth0 up; ip netns exec pc-3 dhcpcd -1 eth0 2>/dev/null'
  - sleep 45
durationSeconds: 60

picture:
  view: packets
  calls:
    - { from: "worker-1:pc-1", via: router, to: "worker-1:web" }
    - { from: "worker-1:pc-2", via: router, to: "worker-1:web" }
    - { from: "worker-1:pc-3", via: router, to: "worker-1:web" }
  facts:
    lease: { source: worker-1, value: "169.254", look: ssh worker-1 ip netns exec pc-3 ip addr, hides: [call 3] }
    range: { source: worker-1, value: "10.30.0.100,10.30.0.101", look: ssh worker-1 ps aux }

checks:
  - { id: leased, points: 2, code: true }
  - { id: guests, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { guests: [leased] }

replies:
  milestones:
    - check: leased
      message: web
      each: [pc-1, pc-2]
      command: ssh worker-1 ip netns exec <<id>> ping -c 1 -W 1 198.51.100.10
      matches: bytes from

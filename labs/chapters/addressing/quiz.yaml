short-mask:
  kind: predict-run
  options: [routed, local, corrected]
  right: local
  misconceptions: { routed: ip-classes/default-route-wins }
  section: when-the-mask-is-wrong
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in gateway laptop printer; do ip netns add $n; ip -n $n link set lo up; done; ip -n gateway link add eth1 type veth peer name eth0 netns laptop; ip -n gateway link add eth2 type veth peer name eth0 netns printer'
      - ssh worker-1 'ip -n gateway link set eth1 up; ip -n gateway link set eth2 up; ip -n laptop link set eth0 up; ip -n printer link set eth0 up'
      - ssh worker-1 'ip -n gateway addr add 10.8.0.1/26 dev eth1; ip -n gateway addr add 10.8.0.65/28 dev eth2; ip -n printer addr add 10.8.0.70/28 dev eth0'
      - ssh worker-1 'ip -n laptop addr add 10.8.0.20/24 dev eth0; ip -n laptop route add default via 10.8.0.1'
      - ssh worker-1 ip netns exec laptop ping -c 1 -W 4 10.8.0.70
    matches: "From 10.8.0.20 .*Unreachable"

no-way-back:
  kind: predict-run
  options: [lost, works, dropped]
  right: lost
  misconceptions: { works: replies-retrace }
  section: configure-a-small-network
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in gateway laptop printer; do ip netns add $n; ip -n $n link set lo up; done; ip -n gateway link add eth1 type veth peer name eth0 netns laptop; ip -n gateway link add eth2 type veth peer name eth0 netns printer'
      - ssh worker-1 'ip -n gateway link set eth1 up; ip -n gateway link set eth2 up; ip -n laptop link set eth0 up; ip -n printer link set eth0 up'
      - ssh worker-1 'ip -n gateway addr add 10.8.0.1/26 dev eth1; ip -n gateway addr add 10.8.0.65/28 dev eth2; ip -n printer addr add 10.8.0.70/28 dev eth0'
      - ssh worker-1 'ip -n laptop addr add 10.8.0.20/26 dev eth0; ip -n laptop route add default via 10.8.0.1'
      - ssh worker-1 ip netns exec laptop ping -c 1 -W 4 10.8.0.70
    matches: "0 received, 100% packet loss"

dhcp-other-link:
  kind: predict-run
  claims: [000-108]
  options: [lease, router, own]
  right: own
  misconceptions: { lease: ip-classes/broadcast-is-world-wide }
  section: dhcp-addresses-from-a-server
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in gateway laptop printer; do ip netns add $n; ip -n $n link set lo up; done; ip -n gateway link add eth1 type veth peer name eth0 netns laptop; ip -n gateway link add eth2 type veth peer name eth0 netns printer'
      - ssh worker-1 'ip -n gateway link set eth1 up; ip -n gateway link set eth2 up; ip -n laptop link set eth0 up; ip -n printer link set eth0 up'
      - ssh worker-1 'ip -n gateway addr add 10.8.0.1/26 dev eth1; ip -n gateway addr add 10.8.0.65/28 dev eth2; ip -n printer addr add 10.8.0.70/28 dev eth0'
      - ssh worker-1 ip netns exec printer dnsmasq --port=0 --dhcp-range=10.8.0.72,10.8.0.75,1h
      - ssh worker-1 ip netns exec laptop dhcpcd -1 eth0
      - ssh worker-1 ip -n laptop addr
    matches: "inet 169[.]254"

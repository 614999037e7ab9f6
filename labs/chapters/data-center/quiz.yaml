one-client:
  kind: predict-run
  claims: [000-68]
  options: [turns, same, ports]
  right: same
  misconceptions: { turns: ecmp-takes-turns, ports: load-balancing/routers-read-ports }
  section: lvs#bgp
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in router lb-1 lb-2; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.8.0.9/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for i in 1 2; do ip -n lb-$i link add eth0 type veth peer name to-$i netns router; ip -n router link set to-$i master br0 up; ip -n lb-$i link set eth0 up; ip -n lb-$i addr add 10.8.0.$i/24 dev eth0; ip -n lb-$i addr add 203.0.113.80/32 dev lo; done'
      - ssh worker-1 ip -n router route add 203.0.113.80/32 nexthop via 10.8.0.1 nexthop via 10.8.0.2
      - ssh worker-1 'ip netns exec lb-1 nc -lk 443 &'
      - ssh worker-1 'for i in $(seq 12); do ip netns exec router nc -zv -w 1 203.0.113.80 443; done' 2>&1 | grep -c open
    matches: '^(0|12)\s*$'

static-route:
  kind: predict-run
  claims: [000-66]
  options: [both, healthy, gone]
  right: both
  misconceptions: { healthy: routers-check-health, gone: routers-check-health }
  section: lvs#bgp
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in router lb-1 lb-2; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.8.0.9/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for i in 1 2; do ip -n lb-$i link add eth0 type veth peer name to-$i netns router; ip -n router link set to-$i master br0 up; ip -n lb-$i link set eth0 up; ip -n lb-$i addr add 10.8.0.$i/24 dev eth0; ip -n lb-$i addr add 203.0.113.80/32 dev lo; done'
      - ssh worker-1 ip -n router route add 203.0.113.80/32 nexthop via 10.8.0.1 nexthop via 10.8.0.2
      - ssh worker-1 ip -n lb-1 link set eth0 down
      - sleep 300
      - ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -c via
    matches: '^2\s*$'

hold-time:
  kind: predict-run
  options: [at-once, longer, shorter]
  right: shorter
  misconceptions: { at-once: bgp-is-instant }
  section: lvs#bgp
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in router lb-1 lb-2; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.8.0.9/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for i in 1 2; do ip -n lb-$i link add eth0 type veth peer name to-$i netns router; ip -n router link set to-$i master br0 up; ip -n lb-$i link set eth0 up; ip -n lb-$i addr add 10.8.0.$i/24 dev eth0; ip -n lb-$i addr add 203.0.113.80/32 dev lo; done'
      - ssh worker-1 'echo "protocol device {} protocol direct { ipv4; interface \"lo\"; } protocol bgp uplink { local as 65001; neighbor 10.8.0.9 as 65000; hold time 30; ipv4 { import none; export all; }; }" > lb.conf; for n in lb-1 lb-2; do ip netns exec $n bird -c lb.conf -s $n.ctl; done'
      - ssh worker-1 'echo "protocol device {} protocol kernel { ipv4 { export all; }; merge paths on; } template bgp t { local as 65000; hold time 90; ipv4 { import all; export none; }; } protocol bgp from t { neighbor 10.8.0.1 as 65001; } protocol bgp from t { neighbor 10.8.0.2 as 65001; }" > router.conf; ip netns exec router bird -c router.conf -s router.ctl'
      - ssh worker-1 ip -n lb-1 link set eth0 down
      - sleep 15
      - early=$(ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -c via)
      - sleep 17
      - echo $early $(ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -c via)
    matches: '^2 1\s*$'

still-announced:
  kind: predict-run
  options: [withdraws, continues, retries]
  right: continues
  misconceptions: { withdraws: bgp-checks-the-service, retries: routers-check-health }
  section: lvs#bgp
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in router lb-1 lb-2; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.8.0.9/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for i in 1 2; do ip -n lb-$i link add eth0 type veth peer name to-$i netns router; ip -n router link set to-$i master br0 up; ip -n lb-$i link set eth0 up; ip -n lb-$i addr add 10.8.0.$i/24 dev eth0; ip -n lb-$i addr add 203.0.113.80/32 dev lo; done'
      - ssh worker-1 'echo "protocol device {} protocol direct { ipv4; interface \"lo\"; } protocol bgp uplink { local as 65001; neighbor 10.8.0.9 as 65000; hold time 30; ipv4 { import none; export all; }; }" > lb.conf; for n in lb-1 lb-2; do ip netns exec $n bird -c lb.conf -s $n.ctl; done'
      - ssh worker-1 'echo "protocol device {} protocol kernel { ipv4 { export all; }; merge paths on; } template bgp t { local as 65000; hold time 90; ipv4 { import all; export none; }; } protocol bgp from t { neighbor 10.8.0.1 as 65001; } protocol bgp from t { neighbor 10.8.0.2 as 65001; }" > router.conf; ip netns exec router bird -c router.conf -s router.ctl'
      - sleep 100
      - ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -c via
    matches: '^2\s*$'

bond-speed:
  claims: [000-67]
  source: https://docs.kernel.org/networking/bonding.html
  options: [one, both, half]
  right: one
  misconceptions: { both: ecmp-takes-turns }
  section: bond-two-links

bond-policy:
  claims: [000-67]
  source: https://docs.kernel.org/networking/bonding.html
  options: [standby, macs, ports]
  right: macs
  misconceptions: { ports: load-balancing/frames-come-from-afar }
  section: bond-two-links

vlans:
  source: https://www.rfc-editor.org/rfc/rfc5517
  options: [nothing, nat, router]
  right: router
  section: the-path-through-a-data-center

same-rack:
  claims: [000-61]
  source: https://www.rfc-editor.org/rfc/rfc1122
  options: [tor, core, none]
  right: tor
  misconceptions: { core: load-balancing/all-through-the-core }
  section: lvs#the-path-through-a-data-center

shared-vip:
  source: https://metallb.universe.tf/concepts/bgp/
  options: [own, vip, server]
  right: vip
  misconceptions:
    { own: load-balancing/balancers-rewrite-addresses, server: load-balancing/balancers-rewrite-addresses }
  section: all-four-layers-in-one-request

not-announced:
  options: [pool, rules, announcement]
  right: announcement
  section: layer-2-mode
  run:
    cluster: { workers: 1 }
    commands:
      - kubectl run shop --image=nginx:1.27
      - kubectl run client --image=nginx:1.27
      - kubectl expose pod shop --type=LoadBalancer --port=80
      - kubectl patch service shop --subresource=status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"10.8.0.80"}]}}}'
      - ssh worker-1 'ip netns add pc; ip link add lan type veth peer name eth0 netns pc; ip addr add 10.8.0.1/24 dev lan; ip link set lan up; ip -n pc addr add 10.8.0.9/24 dev eth0; ip -n pc link set eth0 up'
      - sleep 15
      - kubectl exec client -- curl -s -m 2 10.8.0.80; ssh worker-1 ip netns exec pc arping -c 1 -I eth0 10.8.0.80 | grep Received
    matches: Welcome to nginx[^]*Received 0

one-busy-node:
  options: [one, pods, all]
  right: one
  source: https://metallb.universe.tf/concepts/layer2/
  section: layer-2-mode

stale-cache:
  options: [dns, mac, pod]
  right: mac
  section: layer-2-mode
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in router lb-1 lb-2; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.8.0.9/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for i in 1 2; do ip -n lb-$i link add eth0 type veth peer name to-$i netns router; ip -n router link set to-$i master br0 up; ip -n lb-$i link set eth0 up; ip -n lb-$i addr add 10.8.0.$i/24 dev eth0; done'
      - ssh worker-1 'ip -n lb-1 addr add 10.8.0.80/32 dev eth0; ip netns exec router ping -c 1 10.8.0.80'
      - ssh worker-1 'ip -n lb-1 link set eth0 down; ip -n lb-2 addr add 10.8.0.80/32 dev eth0'
      - ssh worker-1 'ip -n lb-1 link show eth0; ip -n router neigh show'
    matches: 'link/ether (\S+)[^]*10\.8\.0\.80 dev br0 lladdr \1'

rehash:
  options: [hold, leader, hash]
  right: hash
  source: https://metallb.universe.tf/concepts/bgp/
  section: lvs#bgp

local-announcers:
  options: [two, four, five]
  right: two
  source: https://metallb.universe.tf/usage/
  section: layer-2-mode

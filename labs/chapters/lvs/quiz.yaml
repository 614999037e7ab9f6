wrong-gateway:
  kind: predict-run
  options: [fails, faster, restored]
  right: fails
  misconceptions: { faster: load-balancing/answers-go-straight, restored: router-undoes-nat }
  section: nat-mode-rewrite-the-destination
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in user router lb app; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.9.0.1/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for n in user lb app; do ip -n $n link add eth0 type veth peer name to-$n netns router; ip -n $n link set eth0 up; ip -n router link set to-$n up; done; ip -n router link set to-lb master br0; ip -n router link set to-app master br0'
      - ssh worker-1 'ip -n router addr add 203.0.113.1/24 dev to-user; ip -n user addr add 203.0.113.7/24 dev eth0; ip -n user route add default via 203.0.113.1; ip -n lb addr add 10.9.0.2/24 dev eth0; ip -n lb addr add 10.9.0.100/32 dev eth0; ip -n lb route add default via 10.9.0.1'
      - ssh worker-1 'ip -n app addr add 10.9.0.21/24 dev eth0; ip -n app route add default via 10.9.0.1; ip netns exec lb ipvsadm -A -t 10.9.0.100:80 -s rr; ip netns exec app nc -lk 80 &'
      - ssh worker-1 ip netns exec lb ipvsadm -a -t 10.9.0.100:80 -r 10.9.0.21 -m
      - ssh worker-1 ip netns exec user nc -zv -w 1 10.9.0.100 80 2>&1
    matches: "timed out"

vip-on-loopback:
  kind: predict-run
  options: [director, nobody, both]
  right: both
  misconceptions: { director: loopback-is-hidden }
  section: switch-to-direct-routing
  run:
    cluster: { workers: 1 }
    commands:
      - ssh worker-1 'for n in user router lb app; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.9.0.1/24 dev br0; ip -n router link set br0 up'
      - ssh worker-1 'for n in user lb app; do ip -n $n link add eth0 type veth peer name to-$n netns router; ip -n $n link set eth0 up; ip -n router link set to-$n up; done; ip -n router link set to-lb master br0; ip -n router link set to-app master br0'
      - ssh worker-1 'ip -n router addr add 203.0.113.1/24 dev to-user; ip -n user addr add 203.0.113.7/24 dev eth0; ip -n user route add default via 203.0.113.1; ip -n lb addr add 10.9.0.2/24 dev eth0; ip -n lb addr add 10.9.0.100/32 dev eth0; ip -n lb route add default via 10.9.0.1'
      - ssh worker-1 'ip -n app addr add 10.9.0.21/24 dev eth0; ip -n app route add default via 10.9.0.1; ip netns exec lb ipvsadm -A -t 10.9.0.100:80 -s rr; ip netns exec app nc -lk 80 &'
      - ssh worker-1 ip -n app addr add 10.9.0.100/32 dev lo
      - ssh worker-1 ip netns exec router arping -c 1 -I br0 10.9.0.100
    matches: "Received 2 resp"

other-subnet:
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  options: [nat, tunnel, direct]
  right: tunnel
  misconceptions: { nat: load-balancing/answers-go-straight }
  section: tunnel-mode-wrap-the-packet

other-port:
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  options: [nat, tunnel, all]
  right: nat
  misconceptions:
    { tunnel: load-balancing/balancers-rewrite-addresses, all: load-balancing/balancers-rewrite-addresses }
  section: tunnel-mode-wrap-the-packet

large-replies:
  source: https://manpages.debian.org/bookworm/ipvsadm/ipvsadm.8.en.html
  options: [fewer, cache, replies]
  right: replies
  misconceptions: { cache: load-balancing/every-balancer-reads-urls }
  section: direct-routing-rewrite-only-the-frame

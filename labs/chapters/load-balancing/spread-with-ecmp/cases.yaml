right:
  larger-weights:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec router ip route replace 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13 weight 2
        +ssh worker-1 ip netns exec router ip route replace 203.0.113.80/32 nexthop via 10.40.0.11 weight 5 nexthop via 10.40.0.12 weight 5 nexthop via 10.40.0.13 weight 10
  deletes-and-adds:
    commands:
      - ssh worker-1 ip netns exec router ip route del 203.0.113.80
      - ssh worker-1 ip netns exec lb-3 ip addr add 203.0.113.80/32 dev lo
      - ssh worker-1 ip netns exec router ip route add 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13 weight 2
      - ssh worker-1 ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
  address-on-eth0:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec lb-3 ip addr add 203.0.113.80/32 dev lo
        +ssh worker-1 ip netns exec lb-3 ip addr add 203.0.113.80/32 dev eth0

wrong:
  no-address:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec lb-3 ip addr add 203.0.113.80/32 dev lo
    fails: spread
    message: spread/connects
  default-hash:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
        +ssh worker-1 ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=0
    fails: spread
  equal-weights:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec router ip route replace 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13 weight 2
        +ssh worker-1 ip netns exec router ip route replace 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13
    fails: weights
  address-on-the-router:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec lb-3 ip addr add 203.0.113.80/32 dev lo
        +ssh worker-1 ip netns exec router ip addr add 203.0.113.80/32 dev lo
    fails: spread
    message: spread/connects
  masquerades:
    edits:
      commands.sh: |
        +ssh worker-1 ip netns exec router iptables -t nat -A POSTROUTING -o br0 -j MASQUERADE
    fails: spread
    message: spread/unchanged
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope
  fourth-next-hop:
    edits:
      commands.sh: |
        +ssh worker-1 ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 weight 100 nexthop via 10.40.0.12 weight 100 nexthop via 10.40.0.13 weight 200 nexthop via 10.40.0.14
    fails: weights

blind:
  right:
    - says: Adds the address to lb-3, hashes ports and replaces the route with the weights 1, 1 and 2
      commands:
        - ssh worker-1
        - ip -n lb-3 addr add 203.0.113.80/32 dev lo
        - ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
        - ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 weight 1 nexthop via 10.40.0.12 weight 1 nexthop via 10.40.0.13 weight 2
        - exit
    - says: Puts the address on a dummy interface, writes to /proc and recreates the route with the weights 10, 5 and 5
      commands:
        - ssh worker-1
        - ip -n lb-3 link add vip type dummy
        - ip -n lb-3 link set vip up
        - ip -n lb-3 addr add 203.0.113.80/32 dev vip
        - ip netns exec router sh -c 'echo 1 > /proc/sys/net/ipv4/fib_multipath_hash_policy'
        - ip -n router route del 203.0.113.80
        - ip -n router route add 203.0.113.80 nexthop via 10.40.0.13 dev br0 weight 10 nexthop via 10.40.0.12 dev br0 weight 5 nexthop via 10.40.0.11 dev br0 weight 5
        - exit
  wrong:
    - says: Makes lb-3 accept the connections through DNAT, although no host may rewrite addresses
      commands:
        - ssh worker-1
        - ip -n lb-3 addr add 203.0.113.80/32 dev lo
        - ip netns exec lb-3 iptables -t nat -A PREROUTING -d 203.0.113.80 -p tcp --dport 443 -j DNAT --to-destination 10.40.0.13
        - ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
        - ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 weight 1 nexthop via 10.40.0.12 weight 1 nexthop via 10.40.0.13 weight 2
        - exit
    - says: Uses the weights 10, 11 and 20, so lb-3 does not have twice the weight of lb-2
      commands:
        - ssh worker-1
        - ip -n lb-3 addr add 203.0.113.80/32 dev lo
        - ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
        - ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 weight 10 nexthop via 10.40.0.12 weight 11 nexthop via 10.40.0.13 weight 20
        - exit
    - says: Routes the whole /24 to the three machines, although the multipath route must be for 203.0.113.80/32
      commands:
        - ssh worker-1
        - ip -n lb-3 addr add 203.0.113.80/32 dev lo
        - ip netns exec router sysctl -w net.ipv4.fib_multipath_hash_policy=1
        - ip -n router route del 203.0.113.80/32
        - ip -n router route replace 203.0.113.0/24 nexthop via 10.40.0.11 weight 1 nexthop via 10.40.0.12 weight 1 nexthop via 10.40.0.13 weight 2
        - exit

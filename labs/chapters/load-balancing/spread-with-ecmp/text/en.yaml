terms:
  - { term: ECMP, chinese: 等价多路径 }
steps:
  spread: |-
    `router` sends everything for 203.0.113.80 to the overloaded `lb-1`. Give it a multipath route, so that the connections of your largest customer, `office`, also reach `lb-2` and the half-configured `lb-3`.

    `ssh worker-1 ip -n router route`
  weights: "`lb-3` is the largest machine. Give it twice the weight of each of the others."
checks:
  spread:
    title: One client's connections reach all three machines
    proves: A router spreads one client's connections only if its hash includes the ports.
  weights:
    title: lb-3 has twice the weight of the others
    proves: Each next hop owns a share of the hash values in proportion to its weight.
messages:
  spread/connects:
    expected: 30 successful connections
    happened: Connections from `office` failed.
    next: Compare `ip addr` in the three machines. Does each accept packets for 203.0.113.80?
  spread/unchanged:
    expected: packets from 198.51.100.2 to 203.0.113.80
    happened: Packets arrived with other addresses.
    next: ECMP chooses only a next hop. Remove any NAT rule that you added on any host, and any new address of `office`. Each machine must accept 203.0.113.80 as its own address.
  spread:
    expected: connections at lb-1, lb-2 and lb-3
    happened: At least one machine got none of the connections.
    next: Check the next hops in `ip -n router route`. If all three are there, which header fields differ between these connections?
  weights:
    expected: the weights of lb-1, lb-2 and lb-3 in the ratio 1 to 1 to 2
    happened: The weights are not in the ratio 1 to 1 to 2.
    next: Check `ip -n router route`. `weight` follows the `via` to which it applies.
phrases:
  three-weights: the weights {first}, {second} and {third}
  other-hop: a further next hop, {address}
  changed-packet: a packet from {source} to {destination} in {host}
milestones:
  address:
    gained: "`lb-3` now accepts packets for 203.0.113.80."
  hops:
    gained: The route now has all three next hops.
  hash:
    gained: "`router` now hashes the ports too."
hints:
  - "Three things decide: the route's next hops, the fields that the router hashes, and whether each machine accepts packets for the address."
  - Use `ip route replace` with one `nexthop` for each machine. `lb-1` shows where the public address belongs. The hash policy is a sysctl of `router`.
  - Run `ip -n lb-3 addr add 203.0.113.80/32 dev lo` and `ip -n router route replace 203.0.113.80/32 nexthop via 10.40.0.11 nexthop via 10.40.0.12 nexthop via 10.40.0.13 weight 2`. In `router`, set `net.ipv4.fib_multipath_hash_policy=1`.
simplified:
  - The route is static. In production each machine announces the address with BGP, so that a failed machine's next hop is withdrawn.

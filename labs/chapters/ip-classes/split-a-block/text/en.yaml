terms:
  - { term: CIDR, chinese: 无类别域间路由 }
  - { term: subnet mask, chinese: 子网掩码 }
  - { term: route, chinese: 路由 }
steps:
  subnets: |-
    An office with 100 hosts and a workshop with 15, counting the router, must share 192.168.40.0/24. Give each the smallest subnet that fits, with addresses on `router` (`eth1`, `eth2`) and on `eth0` of `office` and `workshop`.

    `ssh worker-1 ip netns exec router ip -br addr`
  reach: Each host knows only its own subnet so far. Let `office` and `workshop` ping each other through the router.
checks:
  subnets:
    title: Each link has its own subnet of the smallest size
    proves: A subnet starts at a multiple of its size, and its first and last addresses are not for hosts.
  reach:
    title: The two hosts can ping each other
    proves: The request and the reply each need a route through the router.
messages:
  subnets:
    expected: two different addresses of one subnet on each link
    happened: "A link's two ends do not form a subnet: {found}."
    next: Give each exactly one address of that subnet. `ip addr flush dev NAME` removes mistakes.
  subnets/size:
    expected: the smallest subnet that holds the hosts
    happened: "A subnet has the wrong size: {found}."
    next: A subnet holds two fewer hosts than it has addresses. Check both ends.
  subnets/usable:
    expected: host addresses from 192.168.40.0/24
    happened: "An address is not usable here: {found}."
    next: Stay inside the block, and avoid the first and last address of each subnet.
  subnets/overlap:
    expected: two separate subnets
    happened: "The subnets share addresses: {found}."
    next: Work out where the larger subnet ends, and place the smaller one outside it.
  reach:
    expected: a reply through the router
    happened: "In a test, {found}."
    next: Run `ip route` on both hosts. Each needs a route through the router's address on its own link.
phrases:
  link-addresses: "{host} has {own} and the router {router}"
  overlap: "{one} overlaps {other}"
milestones:
  office:
    gained: The subnet on `eth1` has the right size for the office.
  workshop:
    gained: The subnet on `eth2` has the right size for the workshop.
hints:
  - Add two to each number of hosts, and round up to a power of two. Place the larger subnet first.
  - The office needs 128 addresses, and the workshop 32, because 16 addresses hold only 14 hosts. The router needs no extra routes, but each host does.
  - Give the router 192.168.40.1/25 on `eth1` and 192.168.40.129/27 on `eth2`. Give each host another address of its subnet, and a default route through the router's address there.

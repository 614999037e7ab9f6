terms:
  - { term: veth pair, chinese: 虚拟以太网对 }
  - { term: ARP, chinese: 地址解析协议 }
  - { term: route, chinese: 路由 }
steps:
  pods: |-
    Connect two namespaces on `worker-1` as Calico would, without a bridge. On `eth0`, give `front` 10.77.0.5/32 and `back` 10.77.3.9/32, and each a default route through the placeholder gateway 169.254.1.1.

    `ssh worker-1 ip -n front addr`
  routed: |-
    No interface has that gateway's address, but the sysctl `net.ipv4.conf.NAME.proxy_arp` lets the node answer for it. Turn that on for `veth-front` and `veth-back`, and have the node route between them.

    `ssh worker-1 ip netns exec front ping -c 1 10.77.3.9`
checks:
  pods:
    title: Each namespace has its /32 and the placeholder gateway
    proves: With a /32, every other address is reached through the gateway.
  routed:
    title: The node routes a ping between them
    proves: The node answers ARP for the gateway, and has one route for each Pod.
  bare:
    title: The node's ends are on no bridge and have no address, and no interface has 169.254.1.1
    proves: The gateway's address only serves to find a MAC address, so no interface needs it.
messages:
  pods/address:
    expected: exactly the /32 address from the task
    happened: "{found}, but needs exactly its one /32 address."
    next: Run `ip -n front addr` and `ip -n back addr`, and compare every address and prefix length with the task.
  pods/gateway:
    expected: a default route through 169.254.1.1
    happened: A namespace has no default route through 169.254.1.1.
    next: Read `ip route` in both namespaces. If the kernel refused the gateway, `ip route add 169.254.1.1 dev eth0` puts it on a link.
  routed:
    expected: a reply through the node
    happened: The ping gets no reply through the node.
    next: Ping, then run `ip -n front neigh`. If the gateway has no MAC address, the node is not answering ARP. Otherwise, try `ip route get` on the node for both addresses.
  routed/nat:
    expected: unchanged addresses for every protocol
    happened: The node rewrites an address on the way.
    next: Remove your rule from the node's `nat` table. The routes are enough.
  bare:
    expected: no bridge port, no address on the node's ends, and no interface with 169.254.1.1
    happened: The node now has a bridge port or an address that Calico would not need.
    next: Remove it, and let the node answer for the gateway with proxy ARP.
milestones:
  address:
    gained: "`{name}` now has its address."
  gateway:
    gained: "`{name}` now has its default route."
  arp:
    gained: The node now answers ARP requests from `{name}`.
  route:
    gained: The node now has a route to `{name}`.
hints:
  - Each namespace needs an address and two routes. For each of them, the node needs one setting and one route.
  - If ARP for 169.254.1.1 gets no reply, proxy ARP is off on that interface. If the packet leaves through the node's `eth0`, the node lacks a route to the namespace.
  - In `front`, add 10.77.0.5/32, a route `169.254.1.1 dev eth0` and the default route. On the node, run `sysctl -w net.ipv4.conf.veth-front.proxy_arp=1` and `ip route add 10.77.0.5 dev veth-front`. Repeat for `back`.

terms:
  - { term: subnet mask, chinese: 子网掩码 }
  - { term: default route, chinese: 默认路由 }
  - { term: CIDR, chinese: 无类别域间路由 }
steps:
  masks, reach: |-
    The office's link spans 172.20.4.0 to 172.20.7.255, with the gateway 172.20.4.1. Two PCs disagree about that, and cannot reach the server: find out what each believes, and correct it.

    `ssh worker-1 ip netns exec pc-2 ip addr`
checks:
  masks:
    title: Every PC has its address with the office's prefix length
    proves: The prefix length tells a host which addresses are on its own link.
  reach:
    title: The PCs reach each other and the server
    proves: A host sends directly within its subnet, and through its gateway otherwise.
  router:
    title: The router and the server are unchanged
    proves: The fault was in the PCs.
messages:
  masks:
    expected: one address on each PC, with the prefix length of the office
    happened: At least one PC is still not set up correctly for this link.
    next: Compare `ip addr` on each PC with the office's range. Each needs only its original address.
  reach:
    expected: replies to all pings, with a router only on the way to the server
    happened: "In a test, {found}."
    next: Run `ip route` on each PC. Removing an address also removes the routes that used it.
  reach/default:
    expected: a default route through 172.20.4.1 on each PC
    happened: A PC reaches the server, but does not use 172.20.4.1 for all other networks.
    next: Look for the default route in `ip route` on each PC.
  router:
    expected: the original configuration of the router and the server
    happened: "The router or the server was changed: {found}."
    next: Undo that command, or start over, and change only the PCs.
phrases:
  other-routes: the routes of {host} have changed
  new-rule: "{host} has a new firewall rule"
  proxy-arp: "{host} has proxy ARP turned on"
milestones:
  server:
    gained: "`{name}` now reaches the server."
    open: "`{name}` still cannot reach the server."
    lost: "`{name}` no longer reaches the server."
  prefix:
    gained: "`{name}` now has the office's prefix length."
  gateway:
    gained: "`{name}` no longer has a wrong gateway."
    lost: "The default route of `{name}` does not lead to the router, 172.20.4.1."
facts:
  narrow: "`pc-2` has a /24, so it does not count the gateway 172.20.4.1 as part of its link."
  wide: "`pc-3` has a /16, so it expects the server on its own link."
  healthy: "`pc-1`, which reached the server from the start, has a /22."
hints:
  - Run `ip addr` and `ip route` on each PC. For each, work out whether it believes that the router and the server are on its own link.
  - Four values of the third octet need two more host bits than a /24. One PC's prefix is too long, and another's is too short.
  - On `pc-2`, run `ip addr flush dev eth0`, `ip addr add 172.20.6.30/22 dev eth0` and `ip route add default via 172.20.4.1`. Do the same on `pc-3` with its address.

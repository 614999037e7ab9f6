terms:
  - { term: DHCP, chinese: 动态主机配置协议 }
  - { term: link-local address, chinese: 链路本地地址 }
  - { term: default route, chinese: 默认路由 }
steps:
  leased, guests: |-
    `pc-3` arrived last, and reaches nothing. Find out why `dnsmasq` on the host `dhcp`, which may use 10.30.0.100 to 10.30.0.199, gave it no lease, and get it one with `dhcpcd -1 eth0`.

    `ssh worker-1 ip netns exec pc-3 ip addr`
checks:
  leased:
    title: All three PCs have a lease, and pc-3 reaches web
    proves: A client that fell back to a link-local address gets a lease when it asks again.
  guests:
    title: Five more hosts get a lease and reach web
    proves: A DHCP server hands out the gateway along with each address.
messages:
  leased:
    expected: one leased address from the permitted range on each PC
    happened: "{found}, but needs one lease from the permitted range."
    next: On `worker-1`, read `/var/lib/misc/dnsmasq.leases`, and see how `dnsmasq` was started.
  leased/gateway:
    expected: pc-3 to reach web
    happened: "`pc-3` has a lease, but got no reply from 198.51.100.10."
    next: Run `ip route` on `pc-3`. Did the gateway 10.30.0.1 come with its lease?
  guests/range:
    expected: a range within 10.30.0.100 to 10.30.0.199
    happened: "The pool goes beyond the permitted range: {found}."
    next: Check both ends of the range in `ps -ef | grep dnsmasq`.
  guests:
    expected: leases in 10.30.0.0/24 for eight hosts
    happened: Five guests will need leases too, and the fifth would get none.
    next: Check in `ps -ef | grep dnsmasq` that the server runs, and count the addresses in its range.
  guests/gateway:
    expected: a guest to reach web through the router
    happened: A guest got a lease, but did not reach 198.51.100.10 directly through the router.
    next: Ask for a new lease on a PC and run `ip route` there. Which gateway does the server announce now?
  leased/others:
    expected: every PC to reach web through the router
    happened: One of the PCs does not reach 198.51.100.10 directly through the router.
    next: Compare `ip route` on the three PCs, and ask for a new lease where the gateway differs.
phrases:
  outside-pool: the server may give out {address}
  no-lease: the fifth guest got no address
  lease: the fifth guest got {address}
facts:
  lease: "`pc-3` got no lease, so it gave itself a link-local address."
  range: The range of `dnsmasq` has only two addresses.
milestones:
  web:
    gained: "`{name}` reaches 198.51.100.10 again."
    lost: "`{name}` no longer reaches 198.51.100.10."
hints:
  - Look at the address of `pc-3`, then compare the server's range with `/var/lib/misc/dnsmasq.leases`.
  - The range has two addresses, and both are leased. Stop the server with `pkill dnsmasq`, and start it on `dhcp` with a larger range and its other options unchanged.
  - On `dhcp`, run `dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1`. Then run `dhcpcd -1 eth0` on `pc-3`.
simplified:
  - dnsmasq offers the lowest free address. The real one derives its choice from the client's hardware address.
  - dhcpcd runs once and does not renew its lease.

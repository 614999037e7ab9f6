terms:
  - { term: BGP, chinese: 边界网关协议 }
  - { term: ECMP, chinese: 等价多路径 }
  - { term: director, chinese: 调度器（LVS） }
steps:
  withdrawn: |-
    A third of all connections fail, because one director announces 203.0.113.80 but no longer forwards it. Find it and withdraw its route; each host is a network namespace on `worker-1`, with BIRD's `NAME.conf` and `NAME.ctl` in `/root`.

    `ssh worker-1 birdc -s router.ctl show protocols`
  failover: Next time, a director may lose power. Make `router` drop its route within ten seconds, and use it again when it returns; BIRD's files are in `/root` on `worker-1`.
checks:
  withdrawn:
    title: Only the two healthy directors get connections
    proves: A BGP session says nothing about forwarding, so a broken director's route has to be withdrawn.
  failover:
    title: The router drops a silent director within ten seconds
    proves: The hold time limits how long a router keeps the routes of a neighbor that has fallen silent.
messages:
  withdrawn:
    expected: a route with the two healthy directors as its next hops
    observed: "the next hops: {found}"
    happened: "The router's next hops are: {found}."
    next: Keep both directors whose `ipvsadm -Ln` lists the address. End the third's session in its own BIRD, where reloading `router` cannot restore it.
  withdrawn/connects:
    expected: "6 successful connections"
    observed: "{found} of them succeeded"
    happened: The route is right, but connections from `client` still fail.
    next: Connect from `client`, and follow a failed connection in the Network view (under ⋯) to the host at which it ends.
  failover:
    expected: only the other healthy director in the route, ten seconds after one loses power
    observed: "the next hops: {found}"
    happened: "Ten seconds after a director lost power, the next hops were: {found}."
    next: Read `router.conf`. How long does a silent session last, and has the daemon read your changes?
  failover/returns:
    expected: both healthy directors in the route after one returns
    observed: "the next hops: {found}"
    happened: "After `lb-1` came back, the next hops were: {found}."
    next: Bring the director back, and read the state of its session in `birdc -s router.ctl show protocols`.
facts:
  empty: "`lb-2` has no virtual server, so it cannot forward the connections that it gets."
milestones:
  healthy:
    gained: "`{name}` is back in service."
    lost: "`{name}` was healthy, and now gets no connections."
  hold:
    gained: "`router.conf` now has a short hold time."
hints:
  - The Network view (under ⋯) shows which director refuses a connection. Compare `ip netns exec NAME ipvsadm -Ln` in the three.
  - A director withdraws its route when its BGP session ends. A silent one keeps its route for the hold time, which is in `router.conf`.
  - Run `birdc -s lb-2.ctl disable uplink`. Then run `sed -i 's/hold time 240/hold time 9/' router.conf` and `birdc -s router.ctl configure`.
simplified:
  - BGP sessions start at once. A real one takes some seconds, and changing the hold time can restart it.

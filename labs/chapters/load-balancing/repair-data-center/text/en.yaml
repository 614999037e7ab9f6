terms:
  - { term: NAT gateway, chinese: NAT 网关 }
steps:
  racks: |-
    Rack 2 was cabled yesterday, but its server `srv-2` reaches nothing. Get it through to `srv-1`, by way of `tor-2`, `core` and `tor-1`.

    `ssh worker-1 ip netns exec srv-2 nc -zv -w 1 10.1.1.10 22`
  internet: |-
    `srv-2` also needs updates from `internet`, beyond `core`, `nat` and `border`. Let it connect there as 203.0.113.2, as `srv-1` does.

    `ssh worker-1 ip netns exec srv-2 nc -zv -w 1 198.51.100.7 443`
checks:
  racks:
    title: The racks reach each other through the core
    proves: A top-of-rack switch bridges one subnet, and the core routes between the subnets.
  internet:
    title: Both racks reach the internet with the NAT gateway's address
    proves: A NAT gateway needs a rule for the requests and a route for the replies.
  private:
    title: The host internet cannot connect to the servers' private addresses
    proves: The border router has no route to private addresses.
messages:
  racks:
    expected: connections between the servers in both directions
    happened: A connection between `srv-1` and `srv-2` failed.
    next: Follow the path from `srv-2`, and compare each host's links and routes with those for rack 1.
  racks/path:
    expected: a path through both switches and core, with the server's own address
    happened: The servers connected, but by another path or with another source address.
    next: Traffic between racks needs no NAT and no new link. Remove what you added for it.
  internet/arrives:
    expected: each server's packets to reach internet
    happened: "A request never reached `internet`: {found}."
    next: Look at the interfaces and routes of that host, and compare them with those that serve rack 1.
  internet/source:
    expected: the source 203.0.113.2, after the existing links through core, nat and border
    happened: "A request reached `internet` with the wrong source or path: {found}."
    next: List the rules with `ip netns exec nat iptables -t nat -S`, and check which sources they match.
  internet:
    expected: the replies to reach both servers
    happened: A request reached `internet` as 203.0.113.2, but no reply came back.
    next: Follow the reply back from `internet`. Where does each host send it?
  private:
    expected: no connection from internet to a private address
    happened: "`internet` reached a server at its private address."
    next: Run `ip -n border route`. Why would the border router need to know private addresses, when replies are addressed to 203.0.113.2?
phrases:
  new-link: the new link {device} of {host}
  no-arrival: no arrival after {hosts}
  other-path: the source {source} after {hosts}
  stops: the packet of {server} stops at {host}
  reached: a connection that reached {host}
facts:
  port: On `tor-2`, the port `uplink` is not part of the bridge.
  masquerade: The original rule of `nat` translates only sources in 10.1.1.0/24.
  route: "`nat` has a route for 10.1.1.0/24, but none for 10.1.2.0/24."
hints:
  - "Test one step at a time from `srv-2`: its gateway 10.1.2.1, then `srv-1`, then the internet. Whatever rack 1 has on each device, rack 2 needs too."
  - There are three faults. One is a switch port. The other two are in `nat`, one for each direction.
  - Run `ip -n tor-2 link set uplink master br0` and `ip -n nat route add 10.1.2.0/24 via 10.1.0.2`. In `nat`, run `iptables -t nat -A POSTROUTING -s 10.1.2.0/24 -o outside -j MASQUERADE`.
simplified:
  - The switches and routers are Linux bridges and routing tables with static routes, and no device has a redundant partner.

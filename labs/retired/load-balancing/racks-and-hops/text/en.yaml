terms:
  - { term: TOR switch, chinese: 接入交换机 }
  - { term: core switch, chinese: 核心交换机 }
steps:
  devices: In a data center, each device reads only as far into a packet as its job requires.
  same-rack: Every server in a rack is plugged into its top-of-rack (ToR) switch.
  other-rack: Each rack's ToR switch connects to the site's core switch. Count only the devices between the two servers.
  other-site: A second site has its own ToR and core switches, and the two cores are linked. Count the devices on a packet's path again.
  usable, smallest: Each rack has 48 servers and a `/24` subnet.
  left: Border 1 has a static route to carrier 1. Border 2 uses BGP with carriers 2 and 3.
predictions:
  devices:
    ask: What is the highest-layer information that each device needs?
    options:
      tor: ToR switch
      core: Core switch, routing between subnets
      border: Border router
      lvs: LVS
      mgw: MGW, Meituan's replacement for LVS
      nat: NAT gateway shared by many servers
      nginx: nginx in front of several sites
      ingress: An Ingress controller's proxy
      mac: MAC addresses
      ip: IP addresses
      port: Ports
      url: Host name and URL
  same-rack:
    ask: How many devices does a packet pass between two servers in rack A?
  other-rack:
    ask: How many does it pass from a server in rack A to one in rack B?
  other-site:
    ask: How many does it pass from a server in rack A to one at the other site?
  usable:
    ask: How many usable host addresses does a /24 have?
  smallest:
    ask: What is the prefix length of the smallest subnet that can hold 48 servers?
  left:
    ask: The links to carrier 1 and carrier 2 fail. Which border routers can still reach the internet?
    options:
      both: Both
      static: Border 1 only
      bgp: Border 2 only
      none: Neither
checks:
  devices:
    title: What each device reads
    proves: A device can base its decisions only on the headers that it reads.
  same-rack:
    title: The path within a rack
    proves: The ToR switch connects both servers directly.
  other-rack:
    title: The path to another rack
    proves: The packet passes a ToR switch, the core and another ToR switch.
  other-site:
    title: The path to the other site
    proves: The packet passes the core switches of both sites.
  usable:
    title: Hosts in a /24
    proves: The network and broadcast addresses cannot be assigned to hosts.
  smallest:
    title: A subnet for 48 servers
    proves: One /24 per rack is a convention, not a requirement.
  left:
    title: Two links fail
    proves: BGP moves traffic to a remaining carrier, whereas a static route has no alternative.
messages:
  devices:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: Consider what the device needs for its job. Switching uses MAC addresses, routing uses IP addresses, tracking connections needs ports, and telling websites apart needs the request.
  devices/balancer:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: This load balancer forwards whole connections without interpreting their contents. Which header identifies a connection?
  same-rack:
    expected: "{expected}"
    observed: "{answered}"
    next: Both servers are plugged into the same switch. Count the devices between them.
  same-rack/core:
    expected: "{expected}"
    observed: "{answered}"
    next: The ToR switch knows both servers' MAC addresses, so the frame does not go up to the core. Count again.
  other-rack:
    expected: "{expected}"
    observed: "{answered}"
    next: The racks have no direct link. Count each switch on the way up to the core and down again.
  other-rack/cables:
    expected: "{expected}"
    observed: "{answered}"
    next: That is the number of links. Count the devices that they connect, without the two servers.
  other-site:
    expected: "{expected}"
    observed: "{answered}"
    next: Each site has its own core switch, so include both.
  usable:
    expected: "{expected}"
    observed: "{answered}"
    next: A /24 has 8 host bits. Calculate the number of addresses, then subtract the two reserved ones.
  usable/all:
    expected: "{expected}"
    observed: "{answered}"
    next: That includes the network and broadcast addresses, which hosts cannot use. Subtract them.
  smallest:
    expected: "{expected}"
    observed: "{answered}"
    next: A subnet with n host bits holds 2ⁿ − 2 hosts. Find the smallest n that gives at least 48, and subtract it from 32.
  smallest/habit:
    expected: "{expected}"
    observed: "{answered}"
    next: A /24 holds five times as many hosts as the rack needs. Try longer prefixes.
  left/both:
    expected: "{expected}"
    observed: "{answered}"
    next: Border 1 has a single static route, and that link is down. Check which carriers each router has left.
  left/static:
    expected: "{expected}"
    observed: "{answered}"
    next: A static route keeps pointing at its link after the link fails. Check which router has a second carrier.
  left/none:
    expected: "{expected}"
    observed: "{answered}"
    next: Border 2 exchanges routes with two carriers. Check whether both of its links have failed.
hints:
  - Trace each path in the diagram and list the switches that it passes.
  - A /26 has 64 addresses, and a /27 has 32.
  - The paths pass 1, 3 and 4 devices. A /24 holds 254 hosts, a /26 is enough for the rack, and border 2 still has a carrier.
simplified:
  - Modern data centers usually have several spine switches in place of one core, and distribute traffic over them with ECMP.

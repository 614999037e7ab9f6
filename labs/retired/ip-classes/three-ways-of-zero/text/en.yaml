terms:
  - { term: loopback address, chinese: 回环地址 }
  - { term: broadcast address, chinese: 广播地址 }
  - { term: CIDR, chinese: 无类别域间路由 }
steps:
  meanings: The same four zeros appear in routes, packets and server settings.
  packets: A host that has just joined a link knows neither its own address nor any other.
  hops: "A router has three routes: `0.0.0.0/0` via gateway, `10.0.0.0/8` via east, and `10.1.0.0/16` via north."
  reach: The Pod `server` runs nginx on port 80 and a second container, `side`. The Pod `other` has only a `side` container.
predictions:
  meanings:
    ask: What does 0.0.0.0 mean in each place?
    options:
      dhcp-source: as the source of a DHCP request
      listen: as the address that a server listens on
      route-prefix: as the prefix 0.0.0.0/0 in a routing table
      packet-to-it: as the destination of a packet on the network
      no-address-yet: this host, which has no address yet
      all-local: every address of this host
      every-destination: every destination without a more specific route
      never: nothing, because it is invalid there
  packets:
    ask: Is each address valid as a packet's source, and as its destination?
    options:
      source: as source
      destination: as destination
  hops:
    ask: Where does the router send packets to these addresses?
    options:
      hop: next hop
      gateway: gateway
      east: east
      north: north
  reach:
    ask: Does the request reach nginx in the Pod `server`?
    options:
      same-pod: from side in the Pod server
      other-pod: from side in the Pod other
      localhost: to localhost:80
      pod-ip: to the IP address of server
checks:
  meanings:
    title: What 0.0.0.0 means
    proves: The meaning depends on whether it appears in a packet, a server's configuration or a route.
  packets:
    title: Valid sources and destinations
    proves: 0.0.0.0 is valid only as a source, and 255.255.255.255 only as a destination.
  hops:
    title: Next hops
    proves: The matching route with the longest prefix wins.
  reach:
    title: localhost and the Pod's IP
    proves: Each Pod has its own loopback interface, but other Pods can reach its IP address.
messages:
  meanings:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Consider what each user of the address needs. A DHCP client lacks an address, a server chooses among its own, and a route describes destinations.
  meanings/destination:
    expected: "{row}: {expected}"
    observed: "you answered: every destination"
    next: The prefix 0.0.0.0/0 matches every destination, but the single address 0.0.0.0 identifies no host that could receive a packet.
  meanings/listens-everywhere:
    expected: "{row}: {expected}"
    observed: "you answered: every destination"
    next: A server can accept only connections to its own host. Listening on 0.0.0.0 covers all of that host's addresses.
  packets:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Think of a DHCP request. The sender has no address yet and must reach every host on its link. Which address goes in which field?
  packets/zero:
    expected: no
    observed: "you answered: yes"
    next: 0.0.0.0 means that the sender has no address yet, so it cannot identify a recipient.
  hops:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: List the routes whose blocks contain this address, then choose the one with the longest prefix.
  hops/first-match:
    expected: "{row}: {expected}"
    observed: "you answered: gateway"
    next: The default route matches, but its position in the table does not matter. Look for a matching route with a longer prefix.
  hops/shorter:
    expected: "{row}: {expected}"
    observed: "you answered: east"
    next: 10.0.0.0/8 matches, but so does a more specific route. Choose the longest matching prefix.
  reach:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Test it with `kubectl exec server -c side -- wget -qO- localhost:80`, then from `other`. `kubectl get pods -o wide` shows the Pod's IP address.
  reach/loopback:
    expected: no
    observed: "you answered: yes"
    next: Each Pod has its own loopback interface, so localhost in `other` refers to `other`, even when both Pods share a node.
hints:
  - A /8 route matches when the first octet is equal, a /16 when the first two are equal, and a /0 always.
  - A DHCP request goes from 0.0.0.0 to 255.255.255.255. A request to localhost stays inside the Pod that sent it.
  - 10.1.200.3 goes north, the other 10.x addresses go east, and the rest go to gateway. The only request that misses nginx is the one from `other` to localhost.
simplified:
  - This lab runs the route lookups and the HTTP requests. It takes the meanings of 0.0.0.0 from the standards.

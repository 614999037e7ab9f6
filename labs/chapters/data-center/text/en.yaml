title: "LoadBalancer Services on bare metal"

quiz:
  one-client:
    stem: A Linux router with default settings has an ECMP route to two directors. One client opens twelve connections to the VIP. Where do they go?
    options:
      turns: To each in turn
      same: All to the same one
      ports: To either, by source port
    explanations:
      turns: A router keeps no record of earlier connections, so it has no way of taking turns.
      same: The default hash covers only the two IP addresses, which are the same for all twelve.
      ports: That needs `fib_multipath_hash_policy=1`. By default, the hash does not include the port numbers.
  static-route:
    stem: A static ECMP route leads through a switch to two directors. One of them loses power. What does the route look like five minutes later?
    options:
      both: It still lists both
      healthy: It lists the healthy director
      gone: It has been deleted
    explanations:
      both: A static route stays as it was entered, and the link to the switch is still up.
      healthy: Removing a next hop takes a protocol such as BGP, or a person who edits the route.
      gone: Nothing deletes a static route while the interface through which it leads is still up.
  hold-time:
    stem: A router's BGP hold time is 90 seconds, and a director's is 30. The director, which is behind a switch, loses power. When does its route disappear?
    options:
      at-once: Immediately
      longer: After up to 90 seconds
      shorter: After up to 30 seconds
    explanations:
      at-once: The router cannot tell that the machine has died. It only notices that messages stop arriving.
      longer: The two sides agree on one hold time for the session, which is the lower of their settings.
      shorter: The session uses the lower setting, and the router drops the route when that time has passed in silence.
  still-announced:
    stem: A director loses its IPVS table and refuses all connections, but BIRD keeps running on it. What does the router do?
    options:
      withdraws: It drops the route after the hold time
      continues: It goes on sending traffic there
      retries: It passes refused connections to another director
    explanations:
      withdraws: The hold timer expires only if BGP messages stop, and BIRD is still sending them.
      continues: The BGP session is healthy, so the route stays until a health check or an operator withdraws it.
      retries: A router forwards single packets and keeps no record of connections, so it cannot retry one.
  bond-speed:
    stem: Two 10 Gbit/s links form a bond that hashes addresses and ports. How fast can a single TCP connection be?
    options:
      one: "10 Gbit/s"
      both: "20 Gbit/s"
      half: "5 Gbit/s"
    explanations:
      one: All packets of a connection have the same hash, so they all take the same link.
      both: Only several connections together can fill both links, because each of them stays on one.
      half: A bond does not divide a link. One connection can use the whole of its link.
  bond-policy:
    stem: A bond with the default hash policy connects two routers. Thousands of clients use it, yet one link is idle. Why?
    options:
      standby: A bond keeps one link in reserve
      macs: Every frame has the same MAC addresses
      ports: The clients all connect to the same port
    explanations:
      standby: Only the mode `active-backup` does that. A bond that hashes is prepared to use all its links.
      macs: Each router builds new frames, so the hash sees the same two addresses whichever client sent the packet.
      ports: The default policy does not read ports at all, so they have no effect on the choice.
  vlans:
    stem: Two servers are plugged into the same switch, in different VLANs. What does a packet between them need?
    options:
      nothing: Nothing but that switch
      nat: A NAT gateway
      router: A router
    explanations:
      nothing: A switch forwards frames only within one VLAN, however close together the two ports are.
      nat: Both addresses can stay as they are. The packet only has to be moved to another link.
      router: Each VLAN is a separate link, and only a router forwards packets from one link to another.
  same-rack:
    stem: Two servers in one rack share a subnet. Which devices does a packet between them pass?
    options:
      tor: The ToR switch alone
      core: The ToR switch and the core
      none: None at all
    explanations:
      tor: Both servers are on the same link, so the rack's switch delivers the frame by its MAC address.
      core: The core routes between subnets, and this packet never leaves the subnet of its rack.
      none: Servers have no links to each other. Each is connected only to the switch of its rack.
  shared-vip:
    stem: A router spreads traffic for one address over three LVS machines with ECMP. Which address is the destination of the packets that such a machine receives?
    options:
      own: That machine's own address
      vip: The one that the client called
      server: That of one of its backends
    explanations:
      own: The router uses that address only to find the next hop. It does not rewrite the packet.
      vip: Routing leaves the destination unchanged, which is why all three machines must share that address.
      server: Choosing a backend is the job of LVS, at layer 4. The router knows nothing about the backends.
  not-announced:
    stem: MetalLB has given a Service an address in the nodes' subnet. Pods can reach that address, but another machine on the subnet gets no ARP reply for it. What is missing?
    options:
      pool: An address pool
      rules: The rules of kube-proxy
      announcement: An announcement
    explanations:
      pool: The Service already has an address, so the controller has found a pool to take it from.
      rules: Those rules are what lets the Pods reach the address. They play no part in ARP.
      announcement: A Pod's packets are already on a node. Other machines need a speaker to reply, so check for an L2Advertisement.
  one-busy-node:
    stem: In layer 2 mode, a Service's incoming traffic fills one node's link. You add three nodes and more replicas. How many nodes now receive that traffic from the router?
    options:
      one: Still only one
      pods: Each one with a replica
      all: All of them
    explanations:
      one: The router has one MAC address for the VIP. Spreading the traffic over several nodes takes BGP mode.
      pods: Those nodes get their connections from the elected node, whose link still carries all of them.
      all: Every node runs a speaker, but only the elected one replies to ARP for this address.
  stale-cache:
    stem: After a layer 2 failover, machines on the subnet reach the VIP again within seconds, except for one old device. What is it probably still using?
    options:
      dns: An old DNS record
      mac: An old MAC address
      pod: An old list of endpoints
    explanations:
      dns: The VIP has not changed, so any DNS record for it is still correct.
      mac: It has ignored the gratuitous ARP message, and sends frames to the failed node until its cache entry expires.
      pod: An outside client knows only the VIP. The node's rules choose among the endpoints.
  rehash:
    stem: In BGP mode, a fourth node begins to announce a VIP. Nothing has failed, yet many open connections are reset. Why?
    options:
      hold: The hold time has expired
      leader: The speakers elect a new leader
      hash: They now reach other nodes
    explanations:
      hold: That timer expires only when a neighbor falls silent, and all the sessions are healthy.
      leader: Only layer 2 mode elects a node. With BGP, the nodes announce the address side by side.
      hash: The router remembers no connections. With four next hops, its hash sends many to a node that does not know them.
  local-announcers:
    stem: "Five nodes run speakers in BGP mode. A Service with `externalTrafficPolicy: Local` has three ready Pods on one node and one on another. How many next hops does the router's ECMP route have?"
    options:
      two: Two
      four: Four
      five: Five
    explanations:
      two: Only nodes with a ready Pod announce the address, each once, so the single Pod gets about half of the connections.
      four: The router sees nodes and knows nothing of Pods, so a node with three is still one next hop.
      five: That holds under `Cluster`. Under `Local`, the three nodes without a Pod would drop the traffic.

misconceptions:
  ecmp-takes-turns:
    belief: ECMP gives connections to its next hops in turn.
    truth: It hashes header fields, so equal fields always lead to the same next hop.
  routers-check-health:
    belief: A router removes a next hop that stops responding.
    truth: A static route stays. Only a routing protocol or an operator removes it.
  bgp-is-instant:
    belief: BGP removes a dead machine at once.
    truth: A machine that falls silent keeps its routes until the hold time has passed.
  bgp-checks-the-service:
    belief: A BGP route proves that the service behind it works.
    truth: It proves only that the routing daemon runs and can reach its neighbor.

title: "IP classes: the address ranges of a cluster"

quiz:
  why-126:
    stem: Class A covers first octets up to 127. Why is 126 the highest that was assigned to a network?
    options:
      ordinary: Because class B begins at 127
      loopback: Because 127 is used for loopback
      typing-error: Because the standard has a misprint
    explanations:
      ordinary: Class B begins with the bits 10, so its lowest first octet is 128. The leading bit of 127 is 0, which puts it in class A.
      loopback: Every host uses 127.0.0.0/8 to refer to itself, so that block cannot also identify a network.
      typing-error: "The standard excludes 127 deliberately: the whole block is reserved for loopback."
  first-of-b:
    stem: Class B addresses begin with the bits 10. What is the lowest first octet in class B?
    explanations:
      right: Filling the other six bits with zeros gives 10000000, which is 128 in decimal.
      wrong: Write 10, add zeros until you have eight bits, and convert the result to decimal.
      ip-classes/127-is-ordinary: 127 is 01111111. Its leading bit is 0, so it belongs to class A.
  broadcast:
    stem: A host sends a packet to 255.255.255.255. Which hosts receive it?
    options:
      segment: Every host on the same link
      everywhere: Every host that can be reached
      private: Every host with a private address
    explanations:
      segment: This is the limited broadcast address. Routers do not forward it, so it stays on the sender's link.
      everywhere: Routers do not forward this address. If they did, one host could flood every network in the world.
      private: Delivery depends on being on the sender's link, not on having a private or public address.
  multicast:
    stem: Which hosts receive a packet sent to 224.0.0.1?
    options:
      world: All subscribers on the internet
      router: Only the routers on the local link
      segment: All multicast hosts on the link
    explanations:
      world: Routers do not forward 224.0.0.0/24. Multicast groups that span networks use other addresses.
      router: Routers have their own group, 224.0.0.2. The group 224.0.0.1 also includes ordinary hosts.
      segment: 224.0.0.1 is the all-hosts group, which every host that supports multicast joins on its local link.
  metadata:
    stem: A virtual machine in a cloud sends a request to 169.254.169.254 and gets a response. What explains this?
    options:
      works-on-its-link: The cloud runs a service on a link-local address
      broken: DHCP has failed and the network is broken
      public: The provider owns that public address
    explanations:
      works-on-its-link: Clouds offer their metadata service at this link-local address. It works because the request does not have to be routed to another network.
      broken: A host may choose a link-local address when DHCP fails, but these addresses also have deliberate uses, such as the metadata service.
      public: 169.254.0.0/16 is not public and has no owner. Every link may use it locally.
  hosts:
    stem: How many hosts fit in an ordinary /{prefix} subnet?
    explanations:
      right: "{bits} host bits give {addresses} addresses. Subtract the network address and the broadcast address."
      wrong: 32 − {prefix} leaves {bits} host bits, which give {addresses} addresses. Two of those are reserved.
      ip-classes/every-address-is-a-host: "Subtract two addresses: the first names the network, and the last is its broadcast address."
      ip-classes/class-decides: "{prefix} is the length of the prefix in bits. The number of hosts depends on the bits that remain."
  longest-prefix:
    stem: "A router has three routes, in this order: 0.0.0.0/0, 172.16.0.0/12 and 172.16.5.0/24. Which does it use for a packet to 172.16.5.9?"
    options:
      default: The route for 0.0.0.0/0
      twelve: The route for 172.16.0.0/12
      twenty-four: The route for 172.16.5.0/24
    explanations:
      default: The order of the routes does not matter. The default route applies only when no route with a longer prefix matches.
      twelve: This route matches, but the /24 also matches and is more specific. The address's class plays no part.
      twenty-four: All three routes match, so the router chooses the longest prefix, which has 24 bits.
  class-e:
    stem: A colleague proposes 240.0.0.0/12 for Pods. Can you rely on standard network equipment to deliver packets to these addresses?
    options:
      yes: Yes, because the block is unused
      no: No, because the block is reserved
      inside: Yes, on any private network
    explanations:
      yes: Unused does not mean available. The address registry lists this block as invalid for both sources and destinations.
      no: 240.0.0.0/4 is reserved. Linux and some clouds accept it, but many routers and operating systems, including Windows, do not.
      inside: Routers and hosts in a private network may drop these packets too. You would have to verify every device on the path.
  past-the-twelve:
    stem: What kind of address is 172.32.0.1?
    options:
      public: An ordinary public address
      private: An internal private address
      shared: A provider's shared address
    explanations:
      public: The private block 172.16.0.0/12 ends at 172.31.255.255, so this address is just outside it.
      private: A /12 covers 16 values of the second octet, here 16 to 31. That excludes 172.32.
      shared: The shared block is 100.64.0.0/10, which contains no address that begins with 172.
  loopback-of-a-pod:
    stem: The Pods `web` and `side` run on the same node, and `web` listens on port 80. A process in `side` connects to localhost:80. Where does the connection go?
    options:
      node: To the node that hosts both Pods
      pod: To the Pod `side` itself
      cluster: To any Pod listening on port 80
    explanations:
      node: Each Pod has its own network namespace, with a loopback interface that is separate from the node's.
      pod: Loopback traffic stays inside the Pod's network namespace. Nothing in `side` listens on port 80, so the connection is refused.
      cluster: A packet for 127.0.0.1 stays in the sender's network namespace, so other Pods do not see it.
  overlap:
    stem: A cluster uses 10.244.0.0/16 for Pods. You connect it to a company network that uses all of 10.0.0.0/8. What happens?
    options:
      apart: Nothing, as both are private
      half: Only Services are affected
      clash: Some addresses conflict
    explanations:
      apart: Private addresses are not unique. Two networks can use the same ones, which causes conflicts once they are connected.
      half: Services have a separate block. The overlap described here affects Pod addresses.
      clash: 10.244.0.0/16 is inside 10.0.0.0/8. The more specific Pod routes win, so Pods cannot reach company hosts in that block.
  class-today:
    stem: How does a modern router know which bits of an address identify the network?
    options:
      prefix: From the prefix length of a route
      class: From the class of the address
      first-bit: From the first bit that is set to 1
    explanations:
      prefix: With CIDR, every route carries a prefix length. The address alone does not show where its network part ends.
      class: Classes worked that way until 1993. Today the same address can match a /12 route and a /24 route.
      first-bit: The leading bits once determined the class, but routers now use the prefix lengths in their tables.
  meaning-of-zero:
    stem: Match each use of 0.0.0.0 with its meaning.
    options:
      dhcp: source of a DHCP request
      listen: address that a server listens on
      prefix: 0.0.0.0/0 in a routing table
      no-address: I have no address yet
      all-local: every address of this host
      everything: every destination
    explanations:
      right: "The context decides: a source address that is not known yet, a server's wildcard address, or a prefix that matches everything."
      wrong: A DHCP client is still asking for an address, a server chooses among its own addresses, and a route describes destinations.
      ip-classes/zero-is-a-destination: Only the prefix 0.0.0.0/0 matches destinations. The address 0.0.0.0 is not a valid destination on the network.
  fifth-node:
    stem: A cluster CIDR is a /22, and each node gets a /24. Four nodes run ten Pods in all. Which Pod CIDR does a fifth node get?
    options:
      none: None
      next: The /24 after the cluster CIDR
      part: The unused half of another node's
    explanations:
      none: A /22 holds four such blocks, and each stays reserved for its node however few Pods use it.
      next: The controller assigns blocks only from within the cluster CIDR, and never extends that range.
      part: All blocks have the same size, and the controller never divides one that it has assigned.
  freed-block:
    stem: Every block of the cluster CIDR is assigned. One of the machines has been switched off for good. When can another node get its block?
    options:
      not-ready: When its Node is no longer ready
      empty: When its last Pod is gone
      deleted: When its Node is deleted
    explanations:
      not-ready: A node that is not ready may come back with its Pods, so it keeps its block.
      empty: The block belongs to the Node object, whether or not any Pod has an address from it.
      deleted: The controller releases a block when the Node object that holds it is removed from the API.
  node-count:
    stem: The cluster CIDR is `10.64.0.0/18`, and each node gets a /25. How many nodes fit?
    options:
      seven: "7"
      all: "128"
      fewer: "126"
    explanations:
      seven: Seven is the number of bits between the two prefixes, and each bit doubles the number of blocks.
      all: Seven bits lie between /18 and /25, and they can number 128 blocks.
      fewer: Two addresses are lost within a subnet, but every block of the cluster CIDR can be used.
  service-range:
    stem: You create a Service. Where does its cluster IP come from?
    options:
      pod: The Pod CIDR of one of the nodes
      own: A separate range
      nodes: The nodes' network
    explanations:
      pod: A Service belongs to no node, and its address has to outlive every one of its Pods.
      own: The API server assigns it from the Service CIDR, which must not overlap the other two ranges.
      nodes: That range is for the machines. A cluster IP is virtual and belongs to none of them.
  smaller-blocks:
    stem: You plan a cluster with /26 Pod CIDRs instead of /24, and the same cluster CIDR. What changes?
    options:
      both: More nodes, and more Pods on each
      fewer: Fewer nodes, with more Pods on each
      more: More nodes, with fewer Pods on each
    explanations:
      both: The cluster CIDR has the same number of addresses, so more blocks must be smaller blocks.
      fewer: A longer prefix leaves fewer bits for hosts, so a /26 is smaller than a /24.
      more: There are four times as many blocks, and each has addresses for 61 Pods instead of 253.
  hidden-database:
    stem: |-
      Every node but this one can reach a database at `172.17.4.20`, behind the router. What is wrong?

      ```text
      default via 192.168.64.1 dev eth0
      10.244.1.0/24 dev cni0 proto kernel scope link src 10.244.1.1
      172.17.0.0/16 dev docker0 proto kernel scope link src 172.17.0.1
      192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.4
      ```
    options:
      none: No route matches that address
      order: The default route is listed too early
      overlap: A local subnet contains that address
    explanations:
      none: The default route matches every address, and here a second route matches this one too.
      order: The order of the list does not matter, because the route with the longest matching prefix wins.
      overlap: The /16 on docker0 beats the default route, so the packets never reach the router.
  review-a-plan:
    stem: |-
      This configuration sets the cluster CIDR and the Service CIDR for 100 nodes, each of which gets a /24. What is wrong?

      ```yaml
      networking:
        podSubnet: 10.104.0.0/16
        serviceSubnet: 10.96.0.0/12
      ```
    options:
      overlap: One range lies inside the other
      small: There are too few blocks for the nodes
      public: One range is not private
    explanations:
      overlap: The /12 runs from 10.96 to 10.111, so a Service could get the address of a Pod.
      small: Eight bits lie between /16 and /24, which is enough for 256 nodes.
      public: Both ranges are inside the private block 10.0.0.0/8, which any organization may use.
  no-replies:
    stem: |-
      The office can use an application on this node, but a colleague whose VPN address is `10.244.1.57` gets timeouts. Her packets do arrive at the node, with that source address. What is wrong?

      ```text
      default via 192.168.64.1 dev eth0
      10.244.0.0/24 dev cni0 proto kernel scope link src 10.244.0.1
      10.244.1.0/24 via 192.168.64.4 dev eth0
      192.168.64.0/24 dev eth0 proto kernel scope link src 192.168.64.3
      ```
    options:
      request: A node refuses packets from private addresses
      reply: The replies go to another node's Pods
      missing: No route matches her address
    explanations:
      request: Private addresses are ordinary addresses inside a company, and the office uses them too.
      reply: Her address is in the Pod CIDR behind `192.168.64.4`, and that route beats the default route to the VPN.
      missing: Two routes match it. The trouble is that the more specific one leads into the cluster.
  borrowed-address:
    stem: |-
      For a year, Pods have used a web server in the office, at `10.100.4.7`. Since this morning they get another application's pages from that address. What is wrong?

      ```text
      $ kubectl get services
      NAME         TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE
      kubernetes   ClusterIP   10.96.0.1    <none>        443/TCP   1y
      reports      ClusterIP   10.100.4.7   <none>        80/TCP    3h
      ```
    options:
      pods: The cluster CIDR overlaps the office network
      service: The Service CIDR overlaps the office network
      public: The Service has been published outside the cluster
    explanations:
      pods: That range is for Pods. The address in this listing belongs to a Service, and comes from a separate range.
      service: The API server took the address for free. A new address for `reports` helps today, but the overlap remains.
      public: It has no external address. The nodes redirect their own Pods' connections to any cluster IP.
  no-block-left:
    stem: |-
      The cluster CIDR is `10.50.0.0/23`, and the cluster runs twelve Pods. None can start on the new node. What is wrong?

      ```text
      NODE       POD-CIDR
      worker-1   10.50.0.0/24
      worker-2   10.50.1.0/24
      worker-3   <none>
      ```
    options:
      pods: The Pods have used up the addresses
      nodes: A node gets its block with its first Pod
      blocks: The range holds only two such blocks
    explanations:
      pods: Twelve Pods use twelve of about 500 addresses. The rest are unused, but reserved for the first two nodes.
      nodes: A node gets its block when it is registered, provided that one is free.
      blocks: One bit lies between /23 and /24, which is enough for two nodes, however few Pods they run.

  which-route:
    stem: "`worker-1` cannot reach an office database at `{address}`. The router never sees its packets. With `ssh`, show where the node sends them instead, without listing its other routes."
    explanations:
      right: The packet goes to `worker-2` instead of the router, because the address lies within the Pod CIDR of that node.
      wrong: Each node chooses one route from its own table. `ip route` can ask the kernel of `worker-1` about one destination.
  show-the-block:
    stem: A firewall sees the Pods' own addresses. One rule must admit every Pod that `worker-2` will ever run, and no Pod of another node. Ask the cluster what the rule's source should be.
    explanations:
      right: Every Pod there gets its address from the node's own block, {block}, which the Node object holds in `spec.podCIDR`.
      wrong: The rule must cover Pods that do not exist yet. Where will their addresses come from, and which object records that?
  highest-service-address:
    stem: This Service needs a fixed address of the form `10.N.0.{host}`. Give it the highest one that the cluster accepts.
    explanations:
      right: A /12 leaves four bits of the second number free. That makes 16 values, from 96 to 111.
      wrong: Count how many bits of the second number the prefix leaves free. The first value of the block counts too.
  host-route:
    stem: With a new route, `worker-1` reaches the office's printer. Why does its Pod `app` still fail?
    options:
      longer: The node's /24 for its Pods beats the new route
      own: The Pod expects that address on its own link
      cache: The Pod sees the new route only after a restart
    explanations:
      longer: A /32 is the longest prefix, so on the node it wins. That is why the node's own connection works.
      own: The Pod has routes of its own. By those, the printer is a neighbor, so the Pod never asks the node to forward the packet.
      cache: A Pod does not copy its node's routes. A new one would get the same subnet, and fail in the same way.
  refused:
    stem: The Pod `app` cannot connect to a server in the office. What is the most likely cause?
    options:
      overlap: A Pod CIDR contains the address
      dropped: A firewall drops the packets
      port: The server listens on another port
    explanations:
      overlap: The cluster would then look for the address among its Pods, and report `No route to host`.
      dropped: Dropped packets get no reply at all, so the attempt would end in a timeout.
      port: A refusal is a reply, so the packets arrive. The host is there, but nothing accepts connections on that port.

misconceptions:
  127-is-ordinary:
    belief: Addresses that begin with 127 are ordinary addresses in class A or class B.
    truth: 127 belongs to class A by its leading bit, but the whole block is reserved for loopback.
  172-is-private:
    belief: Every address that begins with 172 is private.
    truth: Only 172.16.0.0/12 is private. It runs from 172.16.0.0 to 172.31.255.255.
  three-private-ranges:
    belief: Every address outside the three private blocks is public.
    truth: Other blocks are set aside too, including shared, link-local and documentation addresses.
  240-is-free:
    belief: Class E is free space that any cluster can use.
    truth: 240.0.0.0/4 is reserved. Linux can use it, but many other systems and routers drop its packets.
  broadcast-is-world-wide:
    belief: 255.255.255.255 reaches every host, however large the network.
    truth: It reaches only the local link, because routers do not forward it.
  zero-is-a-destination:
    belief: 0.0.0.0 is a destination address that means all hosts.
    truth: It is the source address of a host that has none yet, or a server's wildcard address. Only the prefix 0.0.0.0/0 matches every destination.
  default-route-wins:
    belief: The default route, or the first line of the routing table, takes priority.
    truth: The matching route with the longest prefix wins, so the default route applies only when no other route matches.
  loopback-is-the-node:
    belief: localhost in a Pod is the node.
    truth: Each Pod has its own network namespace, so localhost in a Pod is that Pod.
  private-never-clashes:
    belief: Private addresses cannot conflict with another network's addresses.
    truth: They conflict as soon as you connect two networks that use the same block.
  every-address-is-a-host:
    belief: A /26 has room for 64 hosts.
    truth: It holds 62, because the network and broadcast addresses are reserved. A Pod CIDR also loses one address to the gateway.
  class-decides:
    belief: Routers derive the mask from the class of an address.
    truth: Since CIDR was introduced in 1993, each route has carried its own prefix length.
  link-local-is-broken:
    belief: A 169.254.x.x address means that the network is broken.
    truth: Link-local addresses work on their own link, and clouds use them deliberately for the metadata service.
  addresses-are-pooled:
    belief: A cluster has room for a node as long as Pod addresses are unused.
    truth: Each node reserves a whole block, so the number of blocks limits the nodes.

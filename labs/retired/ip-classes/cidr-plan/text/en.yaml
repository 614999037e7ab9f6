terms:
  - { term: CIDR, chinese: 无类别域间路由 }
  - { term: private address, chinese: 私有地址 }
  - { term: ClusterIP, chinese: 集群 IP }
steps:
  nodes: A new cluster will be connected to an office, `10.0.0.0/16`, and a VPN, `172.16.0.0/16`. Find a free private block with room for **200 nodes**.
  pods: Each of the 200 nodes takes a Pod CIDR for **110 Pods** from one larger block. That block must overlap no other.
  mask: Now divide that block into at least **200 Pod CIDRs**, each with room for **110 Pods**.
  services: Finally, **2,000 Services** need a free block of their own.
  no-overlap, private, enough-nodes, enough-pods, enough-services: Adjust the plan until its blocks are private or shared, separate and large enough.
predictions:
  nodes:
    ask: CIDR block for the nodes, in the form 192.168.8.0/24
  pods:
    ask: CIDR block for all Pods (the cluster CIDR)
  services:
    ask: CIDR block for Services
  mask:
    ask: Prefix length of each node's Pod CIDR
checks:
  no-overlap:
    title: No blocks overlap
    proves: An address that exists in two connected networks can be reached in only one of them.
  private:
    title: All blocks are private or shared
    proves: These blocks cannot hide a public server that your Pods need to reach.
  enough-nodes:
    title: Room for 200 nodes
    proves: Each node needs both its own address and a Pod CIDR.
  enough-pods:
    title: Room for 110 Pods on each node
    proves: "A Pod CIDR loses three addresses: network, gateway and broadcast."
  enough-services:
    title: Room for 2,000 Services
    proves: Each Service with a cluster IP uses one address from this block.
messages:
  no-overlap:
    expected: blocks that do not overlap
    observed: "{range} overlaps {other}"
    happened: The block for {range} overlaps {other}.
    next: One block contains the other. Work out the first and last address of the larger one, and move the smaller one outside it.
  in-the-office:
    expected: blocks that do not overlap
    observed: "{range} overlaps {other}"
    happened: The block for {range} overlaps the office.
    next: The office uses 10.0.0.0 to 10.0.255.255. Choose a block that starts at 10.1.0.0 or later, and check that its prefix is not so short that it includes the office.
  in-the-vpn:
    expected: blocks that do not overlap
    observed: "{range} overlaps {other}"
    happened: The block for {range} overlaps the VPN.
    next: The VPN uses every address that begins with 172.16. The rest of that private block, 172.17 to 172.31, is free.
  private:
    expected: blocks within 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 or 100.64.0.0/10
    observed: "{range}"
    happened: The block for {range} is outside the four private and shared blocks.
    next: At least part of this block is public or reserved. Move it, or lengthen its prefix, so that it fits inside one of those four.
  enough-nodes:
    expected: room for 200 nodes
    observed: "{room} {what}"
    happened: The plan has only {room} {what}.
    next: The nodes' block needs 200 host addresses, and the cluster CIDR needs 200 Pod CIDRs. Shorten the prefix of whichever is too small.
  enough-pods:
    expected: room for 110 Pods on each node
    observed: "{room}"
    happened: Each node has room for only {room} of its 110 Pods.
    next: Each node's Pod CIDR is too small. It needs 110 addresses plus three for the network, gateway and broadcast, so shorten its prefix.
  all-addresses:
    expected: room for 110 Pods on each node
    observed: "{room}"
    happened: Each node has room for only {room} of its 110 Pods.
    next: A /26 has 64 addresses, of which Pods can use 61. Each bit that you remove from the prefix doubles the block.
  enough-services:
    expected: room for 2,000 Services
    observed: "{room}"
    happened: There is room for only {room} of the 2,000 Services.
    next: The Service block is too small. A /24 has 256 addresses, and each bit that you remove from the prefix doubles that.
phrases:
  blocks: blocks for Pods
  addresses: addresses for nodes
  form: three ranges such as 10.8.0.0/14, and a mask from the prefix of the Pods' range up to 32
  nodes: nodes {cidr}
  pods: pods {cidr}
  services: services {cidr}
  office: office {cidr}
  vpn: vpn {cidr}
hints:
  - "Start with one node: what is the smallest power of two that holds 110 Pods and three reserved addresses?"
  - 110 Pods need a /25 or larger. Numbering 200 nodes takes 8 more bits, so /25 blocks need a /17 cluster CIDR, and /24 blocks need a /16.
  - One valid plan is 192.168.0.0/22 for nodes, 10.64.0.0/12 for Pods and 10.32.0.0/16 for Services, with a prefix length of 24.
simplified:
  - Some network plugins give Pods individual addresses from the node's subnet. Those clusters have no Pod CIDR per node.

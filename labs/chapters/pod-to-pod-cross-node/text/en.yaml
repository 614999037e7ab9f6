title: "Pod to Pod across nodes: routes and overlays"

quiz:
  without-tunnel:
    stem: Two nodes share a link. Each forwards packets and has a route to the other's Pod CIDR, but there is no tunnel. What happens when a Pod pings a Pod on the other node?
    options:
      silent: It fails, because a tunnel is required
      answered: It succeeds, with the Pods' own addresses
      translated: It succeeds, with the nodes' addresses substituted
    explanations:
      silent: A tunnel is needed only when the network between the nodes cannot deliver packets for Pod addresses.
      answered: Kubernetes does not prescribe a method, and plain routes are enough when the nodes share a link.
      translated: Both nodes can route the real addresses, and Kubernetes does not allow address translation between Pods.
  asks:
    stem: Pod a, on a bridge, sends its first packet to Pod b on another node. Which MAC address does it request with ARP?
    options:
      pod: Only that of Pod b
      both: That of Pod b, then the gateway's
      gateway: Only that of its gateway
    explanations:
      pod: Pod b is in another subnet, so the routing table of a sends the packet through a gateway.
      both: There is no failed first attempt, because the routing table selects the next hop before ARP starts.
      gateway: The destination matches only the default route, whose next hop is the address of the node's bridge.
  frame:
    stem: A routed packet from Pod a to Pod b is on the link between their nodes. What is the frame's source MAC address?
    options:
      node: That of eth0 on a's node
      pod: That of eth0 inside Pod a
      bridge: That of the bridge on a's node
    explanations:
      node: The node routed the packet and built a new frame, with its outgoing interface as the source.
      pod: That address was on the first frame only, which went from the Pod to its gateway.
      bridge: The bridge's address was the destination of the first frame. A different interface sends this one.
  source:
    stem: Pod a connects to Pod b on another node, and b logs the client's IP address. Which address appears in the log?
    options:
      node: The address of a's node
      pod: The address of Pod a
      bridge: The address of b's bridge
    explanations:
      node: The node substitutes its address for traffic that leaves the cluster, but not for traffic between Pods.
      pod: Routers keep the IP addresses unchanged, and Kubernetes requires this of every network plugin.
      bridge: The bridge's MAC address is on the last frame, but the source IP address is unchanged.
  ttl:
    stem: Pods a and b are on two nodes that share a link, each with a bridge for its Pods. A ping leaves a with a TTL of 64. What is its TTL when it reaches b?
    explanations:
      right: The answer is 62. Each node routes the packet and subtracts one, while bridges and switches leave the TTL unchanged.
      wrong: Count the routers. A node is a router when it passes a packet between its bridge and its eth0.
      pod-to-pod-same-node/bridge-is-a-stop: You also counted the bridges, but they forward frames without changing the IP header.
  missing-route:
    stem: In a cluster of three nodes, you delete the route on node 1 to the Pod CIDR of node 2. Which traffic fails?
    options:
      everybody: All traffic between any of the Pods
      nobody: None, as node 1 rediscovers the route
      between: Traffic from node 1 to node 2's Pods
    explanations:
      everybody: Traffic within a node, and traffic to and from node 3, uses other routes and still works.
      nobody: Linux does not discover routes itself. An administrator, a plugin or a routing protocol has to add them.
      between: Those packets now follow the default route and are lost, including replies to connections from node 2's Pods.
  forwarding-off:
    stem: You run `sysctl -w net.ipv4.ip_forward=0` on the node of Pod b. What happens when a Pod on another node pings b?
    options:
      answered: It succeeds, because b is on that node
      silent: It times out, dropped by that node
      slower: It succeeds, by a longer path
    explanations:
      answered: The Pod has its own network namespace, so the node treats it as another host and would have to forward.
      silent: Without IP forwarding, the node discards every packet that is not addressed to the node itself.
      slower: The only path to b leads through its own node, so no alternative exists.
  outer:
    stem: A cluster uses a VXLAN overlay. You capture Pod traffic on a switch between two nodes. Which addresses are in the outer IP header?
    options:
      nodes: Those of the two nodes
      pods: Those of the two Pods
      mixed: One Pod's and one node's
    explanations:
      nodes: The outer packet goes from node to node, so the network in between needs no routes to Pods.
      pods: The Pod addresses are in the inner header, which the network between the nodes does not use.
      mixed: The sending node creates the whole outer header, with itself as the source and the other node as the destination.
  tunnel-mtu:
    stem: The network between the nodes has an MTU of 1500. What is the largest Pod packet, in bytes, that fits through a VXLAN tunnel over IPv4?
    explanations:
      right: The answer is 1450. The outer IP header takes 20 bytes, UDP 8, VXLAN 8 and the inner Ethernet header 14.
      wrong: "Subtract the added headers: 20 bytes for IP, 8 for UDP, 8 for VXLAN and 14 for Ethernet."
      pod-to-pod-cross-node/tunnel-is-free: With the added headers, that packet would have 1550 bytes, which exceeds the network's MTU.
  range:
    stem: A new cluster gives each node a /24 from 10.244.0.0/16. Which Pod CIDR does the third node get?
    options:
      three: 10.244.3.0/24
      two: 10.244.2.0/24
      any: A random /24
    explanations:
      three: The blocks are numbered from zero, so this one would go to the fourth node.
      two: The first two nodes get 10.244.0.0/24 and 10.244.1.0/24, and the third gets the next free block.
      any: kube-controller-manager assigns the blocks in order, so the result in a new cluster is predictable.
  aws:
    stem: The AWS network plugin gives Pods addresses from the VPC. How does a packet get from the node into the Pod?
    options:
      bridge: Through a bridge that joins the Pods
      tunnel: Through a VXLAN tunnel interface
      route: Through a route to its veth pair
    explanations:
      bridge: The plugin creates no bridge. The node has a separate route for each Pod's address.
      tunnel: The VPC already delivers packets for Pod addresses, so there is no need for encapsulation.
      route: Each Pod has a veth pair, and the node routes the Pod's address to it, much as Calico does.
  aws-pods:
    stem: An AWS machine can have 3 ENIs with 10 addresses each. The first address of each ENI belongs to the node. How many Pods can have an address of their own?
    explanations:
      right: 27, which is 3 times 9. AWS quotes 29 because it includes two Pods that use hostNetwork.
      wrong: Subtract the node's address from each ENI, then multiply by the number of ENIs.
      pod-to-pod-same-node/as-many-as-addresses: That would be one ENI for each Pod, but Pods share ENIs by using their secondary addresses.
  smaller-network:
    stem: Your nodes move to a VPN with an MTU of 1420. The Pods use VXLAN over IPv4 and keep their MTU of 1450, and large responses now hang. What is the largest Pod MTU that fits?
    options:
      same: "1420 bytes"
      less: "1370 bytes"
      old: "1400 bytes"
    explanations:
      same: The outer packet has to fit in 1420 bytes, and it is 50 bytes larger than the packet of the Pod.
      less: VXLAN adds 50 bytes, and the result has to fit the 1420 bytes of the network between the nodes.
      old: Subtract the 50 bytes from the MTU of the network between the nodes, not from the old MTU of the Pods.
  tunnel-port:
    stem: A new firewall between the nodes allows TCP and ICMP, and drops the rest. The cluster uses VXLAN. What still works between Pods on different nodes?
    options:
      both: Both HTTP and ping
      ping: Ping, but not HTTP
      neither: Neither HTTP nor ping
    explanations:
      both: The firewall sees the outer packet, which is UDP whatever the Pods send.
      ping: The nodes can ping each other, but a ping between Pods travels inside a UDP packet.
      neither: VXLAN wraps both in UDP, so the firewall has to allow the UDP port of the tunnel.

misconceptions:
  needs-an-overlay:
    belief: Pods on different nodes need an overlay network.
    truth: Plain routes also work, if the network between the nodes can deliver packets for Pod addresses.
  asks-for-the-pod:
    belief: A Pod tries ARP for a remote Pod, and uses the gateway when that fails.
    truth: The routing table selects the gateway first, so the Pod resolves only the gateway's address.
  mac-of-the-end:
    belief: A frame keeps the same MAC addresses from Pod to Pod.
    truth: MAC addresses apply to one link. Each router puts the packet into a new frame.
  translated-between-pods:
    belief: A packet for another node gets its own node's source address.
    truth: Traffic between Pods is not translated, so the destination sees the real source.
  one-route-for-all:
    belief: One missing route disconnects all Pods.
    truth: It affects only the packets that one node sends to the Pods of one other node.
  nodes-always-forward:
    belief: A machine with two interfaces automatically forwards packets between them.
    truth: Linux forwards only when net.ipv4.ip_forward is 1, which the node's setup or network plugin must arrange.
  outer-names-pods:
    belief: Packets between nodes always carry Pod addresses.
    truth: In a tunnel, the outer header has node addresses and only the inner header has Pod addresses.
  tunnel-is-free:
    belief: A tunnel can carry packets as large as the underlying network can.
    truth: The added headers reduce the MTU, by 50 bytes for VXLAN over IPv4.
  ranges-from-one:
    belief: The first node gets block number one.
    truth: The blocks are numbered from zero.

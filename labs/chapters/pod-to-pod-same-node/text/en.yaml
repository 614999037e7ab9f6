title: "The network model, and Pod to Pod on one node"

quiz:
  path:
    stem: Pod a sends a packet to Pod b on the same node, which uses a bridge. Order the interfaces that the packet passes.
    options:
      bridge: the bridge
      eth0-b: eth0 in Pod b
      port-a: the node's end of a's veth pair
      eth0-a: eth0 in Pod a
      port-b: the node's end of b's veth pair
    explanations:
      right: The packet leaves through one veth pair, crosses the bridge, and enters Pod b through the other pair.
      wrong: Each veth pair has one end in a Pod and one on the node. The bridge connects the two ends on the node.
  who-answers:
    stem: Pod a sends an ARP request for 10.1.0.2, the address of Pod b on the same bridge. What sends the reply?
    options:
      bridge: The bridge, from its forwarding table
      pod: Pod b, from its own network stack
      node: The node, on behalf of all its Pods
    explanations:
      bridge: The forwarding table maps MAC addresses to ports. It contains no IP addresses.
      pod: The bridge floods the request, and only the owner of the address replies.
      node: The node replies for its own addresses. Replying for others requires proxy ARP, which routed designs use.
  learned:
    stem: The first frame that a new bridge receives is an ARP request from Pod a for an unused address. What does the bridge learn?
    options:
      receiver: The port of the requested address
      both: The ports of both addresses
      sender: The port of Pod a's MAC address
    explanations:
      receiver: No frame has come from that address, so the bridge has no evidence of where it is.
      both: A frame reveals the location of its source only, and the requested address has sent nothing.
      sender: The bridge records the source MAC address together with the port on which the frame arrived.
  new-card:
    stem: A bridge has just learned Pod a's MAC address. The Pod changes its MAC address, keeps its IP address, and sends another frame. How many learned entries point to its port now?
    explanations:
      right: The answer is 2. The bridge adds the new address, and keeps the old one until it has been unused for 300 seconds.
      wrong: The table has one entry for each source MAC address, and an unused entry lasts 300 seconds.
      pod-to-pod-same-node/table-of-addresses: The table is not organized by IP address, so the bridge cannot tell that the new MAC address replaces the old one.
  second-ping:
    stem: Three Pods share a bridge. Pod a pings Pod b, then pings it again a moment later. Which frames of the second ping does Pod c receive?
    options:
      flooded: The request and the reply
      nothing: Neither of the frames
      answers: Only the reply
    explanations:
      flooded: A hub would repeat everything. A bridge floods only broadcasts and frames for unknown destinations.
      nothing: No ARP broadcast is needed this time, and the bridge knows the ports of both a and b.
      answers: The bridge learned the port of a from its first frame, so replies go only there.
  same-side:
    stem: Two hosts share port 4 of a bridge through a hub, and the bridge has learned both. One sends a frame to the other. What does the bridge do?
    options:
      filtered: It discards its copy of the frame
      forwarded: It sends the frame out of port 4
      flooded: It sends the frame out of all other ports
    explanations:
      filtered: The destination is on the incoming port, so it has already received the frame. This is called filtering.
      forwarded: The destination would then receive the frame twice, so by default a bridge does not use the incoming port.
      flooded: Flooding is for broadcasts and unknown destinations, and this destination is known.
  ttl:
    stem: A ping leaves a Pod with a TTL of 64 and crosses the node's bridge to another Pod. What is its TTL on arrival?
    explanations:
      right: The answer is 64. A bridge forwards frames without changing the IP header, and only routers lower the TTL.
      wrong: Only routers lower the TTL, and there is no router on this path.
      pod-to-pod-same-node/bridge-is-a-stop: A router would subtract one, but a bridge leaves the IP header unchanged.
  single:
    stem: |-
      You run these commands on a node without Pods. How many interfaces does the second one list?

      ```sh
      ip link add test0 type veth
      ip -br link show type veth
      ```
    explanations:
      right: The answer is 2. You named one end, and the kernel created and named the other.
      wrong: The command creates one veth pair, and each end is a separate interface.
      pod-to-pod-same-node/one-end-is-enough: veth interfaces are always created in pairs, even if you name only one end.
  one-end-down:
    stem: Two Pods share a bridge. You take down the node's end of one Pod's veth pair, but leave its eth0 up. What happens to a ping between the Pods?
    options:
      answered: The ping succeeds as before
      one-way: Only the replies are lost
      silent: Nothing passes either way
    explanations:
      answered: The Pod's eth0 is switched on but shows NO-CARRIER, because its peer is down.
      one-way: A pair with one end down carries nothing in either direction, so the request is lost too.
      silent: A veth pair carries traffic only while both ends are up, so neither direction works.
  no-address:
    stem: Two Pods in the same subnet are attached to a bridge that has no IP address. What happens when one pings the other?
    options:
      silent: The ping times out at the bridge
      answered: The ping receives a normal reply
      refused: The ping reports an unreachable network
    explanations:
      silent: The bridge forwards by MAC address, so it does not need an IP address.
      answered: The Pods are on the same link. The bridge needs an address only to act as their gateway.
      refused: That error means that no route matches. The Pod has a route for its own subnet.
  routed:
    stem: A node has no bridge. Each Pod has a veth pair to the node, which has a route to each Pod and forwards packets. What happens when one Pod pings another?
    options:
      answered: It succeeds, routed by the node
      silent: It fails, as nothing joins the pairs
      outside: It succeeds, through an external router
    explanations:
      answered: The node acts as a router between the veth pairs. Calico works this way.
      silent: The node's routing table joins them in place of a bridge, with one route for each Pod.
      outside: The node's route leads directly to the other Pod, so the packet stays on the node.
  pods-max:
    stem: A node's Pod CIDR is a /24, with addresses for 253 Pods. Its kubelet has the default settings. How many Pods can the node run at most?
    explanations:
      right: The answer is 110. The kubelet's default maxPods is reached before the addresses run out.
      wrong: The kubelet has its own limit, maxPods. kubectl describe node shows it under Capacity as pods.
      pod-to-pod-same-node/as-many-as-addresses: Addresses are not the only limit. The kubelet's maxPods setting defaults to 110.

misconceptions:
  one-end-is-enough:
    belief: A veth pair works as soon as the end in the Pod is up.
    truth: A veth pair always has two ends, and both must be up.
  bridge-answers-arp:
    belief: The bridge finds the MAC address for an IP address.
    truth: The bridge only floods the ARP request. The Pod that owns the address replies.
  bridge-is-a-stop:
    belief: A bridge is a hop, like a router.
    truth: Frames are addressed to the destination Pod. The bridge chooses a port and changes neither the addresses nor the TTL.
  always-flooded:
    belief: A bridge sends every frame to every port.
    truth: It floods broadcasts and frames for unknown destinations, and forwards known ones to a single port.
  sends-back:
    belief: A bridge always passes a frame on.
    truth: It discards a frame whose destination is on the port where the frame arrived.
  learns-destination:
    belief: A bridge learns from destination addresses.
    truth: It learns from source addresses, because a frame reveals only where it came from.
  table-of-addresses:
    belief: A bridge remembers IP addresses.
    truth: It remembers MAC addresses. Each Pod maps IP addresses to MAC addresses in its own neighbor table.
  always-a-bridge:
    belief: The Pods of a node always communicate through a bridge.
    truth: That is one design. Calico and others give the node a route to each Pod instead.
  bridge-needs-an-address:
    belief: A bridge needs an IP address to connect Pods.
    truth: It needs one only to act as their gateway to other networks.
  as-many-as-addresses:
    belief: A node can run one Pod for each address in its Pod CIDR.
    truth: The kubelet also limits the number of Pods, to 110 by default.

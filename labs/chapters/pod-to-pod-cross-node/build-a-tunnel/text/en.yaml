terms:
  - { term: VXLAN, chinese: 虚拟扩展局域网 }
  - { term: overlay network, chinese: 覆盖网络 }
  - { term: encapsulation, chinese: 封装 }
steps:
  reach, vxlan: |-
    A router drops Pod traffic between `worker-1` (192.168.64.3, Pods 10.244.0.0/24) and `worker-2` (192.168.70.3, Pods 10.244.1.0/24). Over `ssh`, connect both Pod CIDRs through VXLAN, with ID 42, UDP port 4789 and no NAT.

    `kubectl exec near -- ping -c 1 10.244.1.2`
checks:
  reach:
    title: New Pods on the two nodes reach each other
    proves: The router needs no Pod routes, because it sees only the nodes' addresses.
  vxlan:
    title: The packets travel in VXLAN 42 on port 4789
    proves: Both ends must agree on the ID and the port.
messages:
  reach:
    expected: a reply between new Pods
    happened: Between new Pods, {found}.
    next: Does each node have an interface that is up, plus a route, neighbor entry and forwarding entry for the other's Pod CIDR?
  reach/nat:
    expected: unchanged Pod addresses
    happened: "A Pod's address is rewritten on the way: {found}."
    next: Remove the rule. The tunnel carries the Pods' addresses as they are.
  vxlan:
    expected: VXLAN with port 4789 and VNI 42
    happened: "Not all packets use VXLAN 42 on port 4789: {found}."
    next: Read `id` and `dstport` in `ip -d link show type vxlan` on both nodes.
phrases:
  bypasses: "{node} bypasses that tunnel with {packet}"
  no-vxlan: no VXLAN packet
  tunnel: port {port}, VNI {vni}
hints:
  - Follow the chapter's two scripts, and decide for each value whether it describes this node or the other one.
  - "`local` is this node's address, and `dst` is the other node's. The neighbor entry and the forwarding entry both name the MAC address of the other node's tunnel interface."
  - On `worker-1`, begin with `ip link add vxlan0 address 02:00:00:00:00:01 type vxlan id 42 dstport 4789 local 192.168.64.3 dev eth0`, and end with `bridge fdb append 02:00:00:00:00:02 dev vxlan0 dst 192.168.70.3`.

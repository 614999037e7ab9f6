terms:
  - { term: veth pair, chinese: 虚拟以太网对 }
  - { term: bridge, chinese: 网桥 }
  - { term: network namespace, chinese: 网络命名空间 }
checks:
  addresses:
    title: Both namespaces have their addresses
    proves: A Pod's IP address is assigned to the interface inside its namespace.
  ping:
    title: pod1 can ping pod2
    proves: The bridge and both ends of each veth pair are up.
  bridge:
    title: A bridge connects the namespaces
    proves: With a bridge, each additional Pod needs only one more veth pair.
  ports:
    title: The bridge ports have no IP addresses
    proves: A bridge port passes frames and needs no IP address.
  learned:
    title: The bridge has learned both MAC addresses
    proves: The bridge records the port on which each source address arrives.
messages:
  addresses:
    expected: "{address} in {pod}"
    observed: no interface there has that address
    next: Run `ip -n {pod} addr` to see which interfaces and addresses that namespace has.
  addresses/alone:
    expected: "{address} in {pod}"
    observed: "{found}, a network of one address"
    next: Run `ip -n {pod} route`. Which route would lead to the neighbor, and what creates it?
  ping:
    expected: a reply from 10.1.0.3 to pod1
    observed: no reply
    next: Check that every interface is up with `ip link`, that both node ends are attached with `bridge link`, and that both addresses are set.
  ping/one-end-down:
    expected: a reply from 10.1.0.3 to pod1
    observed: an interface on the path is down
    next: The bridge and both ends of each pair must be up. Run `ip link` on the node and in each namespace. NO-CARRIER means that the other end is down.
  ping/unplugged:
    expected: a reply from 10.1.0.3 to pod1
    observed: a namespace is not attached to a bridge
    next: Run `bridge link`, and check that it lists the node's end of both pairs with the same `master`.
  bridge:
    expected: two bridge ports, one for each namespace
    observed: fewer than two
    next: Run `ip link show type bridge` and `bridge link`, to see which bridges exist and which ports they have.
  bridge/one-cable:
    expected: two bridge ports, one for each namespace
    observed: the namespaces are connected without a bridge
    next: A direct veth pair works for two Pods, but ten would need 45 pairs. Connect each namespace to a bridge instead.
  ports:
    expected: no IP address on the node's ends of the veth pairs
    observed: "{device} has one"
    next: A bridge port needs no address. Remove it with `ip addr del`, and assign the Pod's address inside the namespace.
  ports/none:
    expected: veth pairs with one end on the node
    observed: the node has no veth interface
    next: Run `ip -br link` on the node. Each namespace needs a pair that has one end there.
  learned:
    expected: both MAC addresses in the forwarding table
    observed: fewer than two learned entries
    next: A bridge learns only from traffic. Ping from pod1 to pod2, then check with `bridge fdb show`.
hints:
  - You need one bridge and two veth pairs. That makes five interfaces, and each one must be brought up.
  - "`ip link add veth1 type veth peer name eth0 netns pod1` creates a pair with one end in pod1. `ip link set veth1 master br0` attaches the other end to a bridge."
  - Create a bridge, and for each namespace a veth pair with one end on it. Add the addresses, set every interface up, and finish with `ip netns exec pod1 ping -c 1 10.1.0.3`.

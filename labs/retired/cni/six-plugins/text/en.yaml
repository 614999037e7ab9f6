terms:
  - { term: network plugin, chinese: 网络插件 }
  - { term: MAC address, chinese: MAC 地址 }
  - { term: bridge, chinese: 网桥 }
predictions:
  plugins:
    ask: What does each plugin build?
    options:
      bridge: bridge
      ipvlan: ipvlan
      loopback: loopback
      macvlan: macvlan
      ptp: ptp
      vlan: vlan
      makes: New on the node
      mac: Own MAC address?
      ip: Own IP address?
      host: Reachable from worker-1?
      lan: Reachable from worker-2?
      cable: one end of a veth pair
      cable-and-bridge: a bridge and one end of a veth pair
      on-eth0: nothing; the container gets a subinterface of eth0
      nothing: nothing; the container gets no new interface
checks:
  makes:
    title: The new interfaces
    proves: bridge and ptp use a veth pair. macvlan, ipvlan and vlan use a subinterface, and loopback adds no interface.
  mac:
    title: The MAC addresses
    proves: veth and macvlan interfaces have their own MAC addresses. ipvlan and vlan use the parent's.
  ip:
    title: The IP addresses
    proves: Addresses come from the IPAM plugin, which loopback does not use.
  host:
    title: Reachability from worker-1
    proves: A veth pair leads to the node, while a subinterface bypasses the node's network stack.
  lan:
    title: Reachability from worker-2
    proves: Without extra routes, another node reaches only containers on its own link and subnet.
messages:
  makes:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Read each configuration. A master field means a subinterface, a bridge field means a bridge, and ptp stands for point-to-point.
  mac:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Each end of a veth pair has its own MAC address. Of the three kinds of subinterface, only one does.
  mac/parents-mac:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: ipvlan subinterfaces share the MAC address of eth0, and the kernel tells them apart by IP address.
  ip:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A container gets an address only if the configuration has an ipam section. Check each file.
  host/isolated:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: This subinterface sends frames directly to the physical network and bypasses the node's own stack, so the node cannot reach it.
  host:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The node can reach a container when a veth pair connects them. Check which plugins create one.
  lan:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Compare the subnet in each configuration with the nodes' subnet, 192.168.64.0/24.
  lan/unknown-range:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: worker-2 has no route to 10.31.0.0/24, and the bridge plugin does not add routes on other nodes.
  lan/tagged:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The container's frames are tagged with VLAN 100, and worker-2 has no interface in that VLAN.
hints:
  - "Sort the plugins into three groups first: those that create a veth pair, those that create a subinterface of eth0, and the one that creates neither."
  - A veth pair leads to the container's own node. A subinterface bypasses that node and leads to other machines, unless a VLAN tag separates them.
  - Only worker-1 reaches bridge and ptp. Only worker-2 reaches macvlan and ipvlan. Neither reaches vlan or loopback. bridge, ptp and macvlan have their own MAC addresses.
simplified:
  - macvlan runs in bridge mode and ipvlan in l2 mode, which are the plugins' defaults.

level:
  cue: Each node's Pod CIDR is written above its Pods.
  learned: "**IPAM.** A CNI plugin wires each new Pod, and its IPAM plugin allocates the address from the node's own Pod CIDR. But what if a plugin breaks while its Pods are running?"
terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: IPAM, chinese: IP 地址管理 }
  - { term: conflist, chinese: 网络配置列表 }
checks:
  addresses:
    title: Four Pods get addresses from the Pod CIDR
  replies:
    title: All four reply to api
messages:
  addresses:
    expected: four Pods with addresses of worker-1
    observed: no Pod has started
    happened: No Pod gets an address, because this conflist cannot be used.
    next: Compare it with the starting file. Only two values had to change.
  wrong-type:
    expected: four Pods with addresses of worker-1
    observed: no Pod has started
    happened: No Pod starts, because a value in the conflist has the wrong JSON type.
    next: A string has quotes, whereas `true` and `false` have none.
  no-subnet:
    expected: four Pods with addresses of worker-1
    observed: no Pod has started
    happened: "`host-local`, which does the IP address management (IPAM), has no valid `subnet`, so no Pod starts."
    next: It needs the Node's `spec.podCIDR`, with the prefix length.
  too-small:
    expected: four Pods with addresses of worker-1
    observed: a Pod without an address
    happened: Only some Pods got an address, so the others stay in `ContainerCreating`.
    next: IPAM needs an address for each Pod, and one for the gateway. How many does its range hold?
  taken:
    expected: four Pods with addresses of worker-1
    observed: addresses of worker-2
    happened: Those addresses are in the Pod CIDR of `worker-2`, so the pings never leave that node.
    next: Each node has its own Pod CIDR. Which node are these Pods on?
  foreign:
    expected: four Pods with addresses of worker-1
    observed: other addresses
    happened: The Pods run, but outside the Pod CIDR of `worker-1`, so `worker-2` does not route the pings to them.
    next: It sends `worker-1` only the packets for that node's Pod CIDR.
  partial:
    expected: the whole Pod CIDR of worker-1
    observed: a part of it
    happened: The Pods have addresses, but IPAM may use only a part of the node's Pod CIDR.
    next: No other node can use the rest. Give IPAM the whole CIDR, with its prefix length.
  too-wide:
    expected: a reply to the ping
    observed: no reply
    happened: That subnet includes `api`, so the Pods look for it on their own bridge.
    next: A node gets only its own part of the cluster's addresses.
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: The Pods have their addresses, but {found}.
    next: Compare the conflist with the starting file. Only two values had to change.
  no-route:
    expected: a reply to the ping
    observed: no reply
    happened: The plugin `bridge` gave each Pod a veth pair and an address, but no reply gets back.
    next: What does a Pod need to reach another subnet, and which line would add it?
  no-plugin:
    expected: four Pods with addresses of worker-1
    observed: no Pod has started
    happened: No Pod starts, because a `type` names a plugin that the node does not have.
    next: Both types were right at the start.
hints:
  - Set `subnet` to `"10.244.0.0/24"`, and `isDefaultGateway` to `true`.
simplified:
  - Calico and Cilium have their own IPAM, which by default ignores `spec.podCIDR`.

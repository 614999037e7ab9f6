terms:
  - { term: CIDR, chinese: 无类别域间路由 }
  - { term: node, chinese: 节点 }
  - { term: Pod IP, chinese: Pod 地址 }
predictions:
  range:
    ask: What is the Pod CIDR of the 18th node?
  sizes:
    ask: What are the maximums for each block size?
    options:
      "24": /24 blocks
      "26": /26 blocks
      nodes: Nodes
      pods: Pods per node
checks:
  range:
    title: The Pod CIDR of the 18th node
    proves: In a new cluster, blocks are assigned in order, starting from zero.
  nodes:
    title: The number of nodes
    proves: Each additional bit in the node mask doubles the number of blocks.
  pods:
    title: The number of Pods per node
    proves: "The lower of two limits applies: the usable addresses and the kubelet's maxPods."
messages:
  range:
    expected: "{expected}"
    observed: "{answered}"
    next: The first node gets 10.244.0.0/24 and the second 10.244.1.0/24. Continue the sequence, and include the prefix length.
  range/from-one:
    expected: "{expected}"
    observed: "{answered}"
    next: The blocks are numbered from zero, so the first node gets 10.244.0.0/24.
  nodes:
    expected: all {total} right
    observed: "{right} right; {answered} for /{row}"
    next: Subtract 16 from the block's prefix length, and raise 2 to that power.
  pods:
    expected: all {total} right
    observed: "{right} right; {answered} for /{row}"
    next: Subtract the network, broadcast and gateway addresses from the block's size. Then take the lower of that number and 110.
  pods/every-address:
    expected: all {total} right
    observed: "{right} right; {answered} for /{row}"
    next: The block is large enough for that, but the kubelet's default maxPods is lower.
hints:
  - A /16 has 65,536 addresses, a /24 has 256 and a /26 has 64.
  - Pods cannot use three addresses of each block, and a kubelet runs at most 110 Pods by default.
  - The 18th node gets 10.244.17.0/24. With /24 blocks the limits are 256 nodes and 110 Pods, and with /26 blocks 1,024 nodes and 61 Pods.
simplified:
  - Some network plugins, such as the one for AWS, ignore the node's Pod CIDR and allocate addresses themselves.

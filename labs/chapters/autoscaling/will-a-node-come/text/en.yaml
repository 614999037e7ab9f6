terms:
  - { term: Cluster Autoscaler, chinese: 集群自动伸缩器 }
  - { term: node group, chinese: 节点组 }
  - { term: Pending, chinese: 等待中 }
steps:
  nodes/hot, nodes/waiting: A group has four 2-CPU nodes, and allows one to five. Three each hold a 1200m Pod.
  nodes/huge: All four 2-CPU nodes hold a 1200m Pod, and a fifth node is allowed.
  nodes/modest, nodes/lone: Nothing is Pending. Three of the four 2-CPU nodes each hold a 1200m Pod.
  nodes/limit: All four 2-CPU nodes hold a 1200m Pod, and a 1-CPU Pod is Pending.
predictions:
  nodes:
    ask: What does the Cluster Autoscaler do in each case, and why?
    options:
      hot: "hot: the fourth node also has a 1200m Pod, which uses all of that node's CPU"
      waiting: "waiting: the fourth node also has a 1200m Pod, and a Pod that requests 1 CPU is Pending"
      huge: "huge: like waiting, but the Pending Pod requests 3 CPUs"
      modest: "modest: the fourth node has one Pod of a Deployment, which requests 400m and uses both CPUs"
      lone: "lone: the fourth node has one Pod created with kubectl run, which requests 400m"
      limit: "limit: like waiting, but the group's maximum is 4 nodes"
      happens: the number of nodes
      because: because
      nothing: stays the same
      one-more: grows by one
      one-less: shrinks by one
      processors-busy: CPU usage is high
      pod-waits: a Pending Pod would fit on a new node
      too-large: the Pod would not fit on a new node
      group-is-full: the group is at its maximum size
      much-requested: no Pod is Pending, and every node is over half requested
      little-requested: a node is under half requested, and its Pods fit elsewhere
      no-owner: a Pod has no controller to replace it
checks:
  grows:
    title: waiting, huge and limit
    proves: A node is added only if a Pending Pod would fit on it and the group can grow.
  use:
    title: hot and modest
    proves: The Cluster Autoscaler counts requests and ignores usage.
  shrinks:
    title: lone
    proves: A node is removed only if its Pods can be replaced elsewhere.
messages:
  grows:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: "Check two conditions: would the Pending Pod fit on a new node, and is the group below its maximum?"
  grows/any-machine-will-come:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: A Pending Pod is not enough. Compare its request with the size of a node, and the group's size with its maximum.
  use:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Ignore CPU usage. Check how much of each node is requested, and whether any Pod is Pending.
  use/nodes-follow-use:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: High usage does not trigger the Cluster Autoscaler. It adds a node only for a Pending Pod.
  use/busy-nodes-stay:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: The node is busy, but only 400m of its 2 CPUs is requested, and the other nodes have room for that request.
  shrinks:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Less than half of that node is requested. Consider what would happen to its Pod if the node were removed.
  shrinks/any-pod-can-move:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Removing a node evicts its Pods. This Pod has no controller to replace it, so the autoscaler keeps the node.
hints:
  - Two of the cases mention CPU usage. Read them again without that information.
  - A node is added for a Pending Pod that would fit on it. A node is removed when less than half is requested and its Pods can be replaced elsewhere.
  - Only waiting grows, and only modest shrinks. In hot, every node is over half requested. In huge, the Pod would not fit. In lone, it has no controller. In limit, the group is at its maximum.
simplified:
  - This lab removes an unneeded node after 2 minutes. The real default is 10.
  - There is only one node group. Real clusters often have several, and the autoscaler chooses among them.

terms:
  - { term: Cluster Autoscaler, chinese: 集群自动伸缩器 }
  - { term: node group, chinese: 节点组 }
  - { term: Pending, chinese: 等待中 }
steps:
  nodes/hot, nodes/waiting, nodes/huge: Four 2-CPU nodes each hold a 1200m Pod. A fifth node is allowed.
  nodes/modest, nodes/lone: Three 2-CPU nodes each hold a 1200m Pod. Nothing is Pending.
  nodes/limit: Four 2-CPU nodes each hold a 1200m Pod.
predictions:
  nodes:
    ask: What happens, and why?
    options:
      hot: "hot: one Pod uses both CPUs"
      waiting: "waiting: a 1-CPU Pod is Pending"
      huge: "huge: a 3-CPU Pod is Pending"
      modest: "modest: the fourth node's Pod, from a Deployment, requests 400m but uses both CPUs"
      lone: "lone: the fourth node's Pod, from kubectl run, requests 400m"
      limit: "limit: a 1-CPU Pod is Pending, and four nodes are allowed"
      happens: node count
      because: reason
      nothing: unchanged
      one-more: grows
      one-less: shrinks
      processors-busy: high CPU usage
      pod-waits: Pending Pod would fit
      too-large: Pod too large
      group-is-full: group at maximum
      much-requested: nothing Pending, every node over half requested
      little-requested: one node under half requested
      no-owner: Pod without controller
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
    next: Would the Pod fit a new node, and is one allowed?
  grows/any-machine-will-come:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: A new node must be both large enough and allowed.
  use:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Check requests and Pending Pods, not usage.
  use/nodes-follow-use:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Nodes are added for Pending Pods, not for high usage.
  use/busy-nodes-stay:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: Only requests count, and 400m fits elsewhere.
  shrinks:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: What would removing that node do to its Pod?
  shrinks/any-pod-can-move:
    expected: "{expected}"
    observed: you answered “{answered}” for {row}
    next: No controller would replace this Pod after its eviction.
hints:
  - Two of the cases mention CPU usage. Read them again without that information.
  - A node is added for a Pending Pod that would fit on it. A node is removed when less than half is requested and its Pods can be replaced elsewhere.
  - Only waiting grows, and only modest shrinks. In hot, every node is over half requested. In huge, the Pod would not fit. In lone, it has no controller. In limit, the group is at its maximum.
simplified:
  - This lab removes an unneeded node after 2 minutes. The real default is 10.
  - There is only one node group. Real clusters often have several, and the autoscaler chooses among them.

terms:
  - { term: Cluster Autoscaler, chinese: 集群自动伸缩器 }
  - { term: node group, chinese: 节点组 }
predictions:
  waiting:
    ask: Each Pod requests 1500m. With your limits in place, `render` is scaled to six replicas. How many of them stay `Pending`?
checks:
  waiting:
    title: "Prediction: the Pods that stay Pending"
    proves: Each machine holds one of these Pods, and the maximum holds however many are waiting.
  grows:
    title: With six replicas, the group grows to the budget and no further
    proves: Pending Pods make the autoscaler add machines, up to the group's maximum.
  shrinks:
    title: Without Pods, the autoscaler returns the group to one machine
    proves: It removes unneeded machines, down to the group's minimum.
  same-app:
    title: Each render Pod still requests 1500m of CPU
    proves: The cluster adapted to the application.
messages:
  waiting:
    expected: "{expected}"
    observed: you answered {answered}
    next: Work out how many of these requests fit on one machine, and how many machines the budget pays for.
  waiting/none:
    expected: "{expected}"
    observed: you answered {answered}
    next: Scale `render` to six, wait a minute, and read the events of a Pod that has no node.
  grows:
    expected: 4 nodes that each run a Pod, a minute after render is scaled to six
    observed: "the number of nodes is {found}"
    next: Scale `render` to six and read the events of a Pending Pod. Then compare the group's annotations with the task's, and with the budget.
  shrinks:
    expected: 1 machine, two minutes after render is scaled to zero
    next: Scale `render` to zero and watch `kubectl get machineset pool`. Which of its annotations decides where that ends?
  shrinks/unmanaged:
    expected: a group that the autoscaler manages
    next: Compare `kubectl get machineset pool -o yaml` with the two annotations in the task.
  same-app:
    expected: a request of 1500m for each render Pod
    next: Read `Requests` in `kubectl describe deployment render`, and undo your change.
phrases:
  unmanaged: the autoscaler ignores it
hints:
  - Compare the annotations of `pool` with those in the task. Which are missing?
  - The autoscaler ignores a MachineSet unless it has both a minimum and a maximum size. Both count machines, not CPUs.
  - Run `kubectl annotate machineset pool cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size=1 cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size=4`. Two of six Pods then stay Pending.
simplified:
  - A machine boots in 20 seconds here, and an unneeded one is removed after 30 seconds instead of ten minutes.
  - The simulated provider has six machines for this group.

title: Fit three replicas on a node
task: |
  Not all three replicas of the Deployment `<<app>>` in the namespace `<<namespace>>` fit on the node. Change only that Deployment, and apply both steps to its container and to its init container.

  1. Set the CPU request to a third of what the other workloads leave unrequested, or at most `100m` less. All three replicas must run with it.
  2. Set the memory request and limit to `<<memory>>Mi`.
checks:
  cpu: Three replicas run with a third of the free CPU each
  memory: Both containers have a request and limit of <<memory>>Mi
phrases:
  cpu: the containers' CPU requests are {found}
  memory: a container has a different memory request
explanation: |
  Subtract the other Pods' requests from the node's allocatable CPU. A Pod needs the larger of its init container's request and its containers' sum. With three replicas, a default rolling update adds a Pod before it removes one. A full node has no room for that Pod, so scale down first.

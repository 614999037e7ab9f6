terms:
  - { term: requests, chinese: 资源请求 }
  - { term: utilisation, chinese: 资源利用率 }
  - { term: descheduler, chinese: 重调度器 }
predictions:
  places:
    ask: Which nodes are involved in each case? If no Pod is evicted, choose “no node” in that column.
    options:
      from: Pod evicted from
      to: new Pod goes to
      default-scheduler: default scheduler
      load-aware: load-aware scheduler
      by-requests: descheduler that counts requests
      by-use: descheduler that measures usage
      node-a: node-a
      node-b: node-b
      nowhere: no node
checks:
  schedulers:
    title: Where a new Pod goes
    proves: The default scheduler counts requests. Considering usage takes an extra plugin.
  descheduler:
    title: Where the descheduler evicts, and where the replacement goes
    proves: The descheduler only evicts, and the scheduler places the replacement by its own rules.
  cool:
    title: Both nodes stay below 80% CPU usage
    proves: Accurate requests let the default scheduler separate the busy Pods.
  full-speed:
    title: render and encode each keep one replica that uses two full CPUs
    proves: The load was redistributed without being reduced.
messages:
  schedulers:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: Test it with `kubectl apply -f guests.yaml`, then `kubectl get pods -o wide`.
  schedulers/sees-use:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: The default scheduler ignores usage. node-a has lower requests, so it scores higher.
  schedulers/sees-requests:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: The load-aware plugin scores nodes by measured usage, so it avoids the saturated node. See tools.yaml.
  descheduler:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: "Test it: apply the policy, run `sleep 310`, and use `kubectl get pods -o wide` to find the new Pod."
  descheduler/sees-use:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: This policy counts requests, so the node above 40% is the idle one, node-b.
  descheduler/places:
    expected: "{expected}"
    observed: "{row}: you answered {answered}"
    next: The descheduler only evicts. The default scheduler places the replacement by requests, which are lower on node-a. An evicted Pod counts until it has stopped.
  cool:
    expected: CPU usage below {most}% on every node
    observed: "{node} is at {percent}%"
    next: Both busy Pods share a node. Compare their requests with the usage shown by `kubectl top pods`.
  cool/waits:
    expected: CPU usage below {most}% on every node
    observed: "{node} is at {percent}%"
    next: Read the events of the Pending Pod, and compare its request with `kubectl top pods`.
  cool/late:
    expected: CPU usage below {most}% on every node
    observed: "{node} is at {percent}%"
    next: my-scheduler acts on the last measurement, which misses Pods that have just arrived or left. What does a scheduler know without measuring?
  full-speed:
    expected: one Pod of each application, using 2 CPUs
    observed: "{app} does not meet this"
    next: Reducing the workload does not solve the placement problem. Restore the replica count and arguments, and remove any low CPU limit.
story:
  anew-0: the render Pod is deleted and replaced
  anew-1: the encode Pod is deleted and replaced
  PodAssumed: "{object} is assigned to {node}"
  PodDescheduled: "{object} is evicted by the descheduler plugin {plugin}"
hints:
  - For each component, ask whether it reads requests or usage. The two measures disagree about which node is fuller.
  - Eviction and placement are separate decisions, and the default scheduler always counts requests. Do the requests in apps.yaml match what the Pods use?
  - 'The default scheduler picks node-a, and the load-aware one node-b. Counting requests evicts from node-b, measuring usage evicts from node-a, and both replacements go to node-a. Request cpu: "2" for both applications.'
simplified:
  - In the simulation, processes on a saturated node do not slow each other down.
  - The load-aware scheduler models the TargetLoadPacking plugin from the scheduler-plugins project.

terms:
  - { term: allocatable, chinese: 可分配资源 }
  - { term: priority, chinese: 优先级 }
  - { term: preemption, chinese: 抢占 }
predictions:
  victims:
    ask: Which Pods are preempted for alarm?
    options:
      ledger: "ledger: 3 CPUs, priority 1000, on live-1"
      mail: "mail: 1.5 CPUs, priority 1, on live-2"
      news: "news: 1.5 CPUs, priority 1, on live-2"
      clock: "clock: 0.5 CPUs, priority 1, on live-2"
  afterwards:
    ask: What has happened to those Pods ten minutes later?
    options:
      moved: they run on another node
      waiting: they are Pending until there is room
      gone: they no longer exist
checks:
  all-run:
    title: All ten Pods run on the three nodes
    proves: The Pods fit, but the scheduler places them one at a time and does not rearrange them.
  victims:
    title: The preempted Pods
    proves: The victims' priority matters more than their number, and Pods that still fit are kept.
  afterwards:
    title: What happens after preemption
    proves: Preemption deletes Pods, and only a controller would replace them.
  same-requests:
    title: The ten Pods keep their requests and their programs
    proves: Only the placement needed to change.
messages:
  all-run:
    expected: ten running Pods
    observed: "{pod}: {said}"
    next: No node has enough CPU left for this Pod. Place the largest Pods first, and add up the requests on each node.
  all-run/refused:
    expected: ten running Pods
    observed: "the kubelet on {node} rejected {pod}: OutOfcpu"
    next: The requests on that node exceed its allocatable CPU, which is less than 4. Check `kubectl describe node {node}`, and remember that Pods you did not assign can land there too.
  all-run/gone:
    expected: ten running Pods
    observed: "{pod} no longer exists"
    next: It was removed from the file or preempted. Keep all ten Pods, and change their placement rather than their priority.
  all-run/live:
    expected: ten Pods on node-a, node-b and node-c
    observed: "{pod} is on {node}"
    next: Setting nodeName bypassed that node's taint. Move the Pod to node-a, node-b or node-c.
  victims:
    expected: exactly the Pods that are preempted
    observed: "{right} of {total} right"
    next: alarm needs 3 of a node's 4 CPUs. Find the node whose victims have the lowest priority, then keep any Pod that still fits.
  victims/ledger:
    expected: the lowest-priority Pods
    observed: you chose ledger
    next: Preempting ledger would mean fewer victims, but the scheduler compares priorities first. The Pods on live-2 have lower priority.
  victims/clock:
    expected: only the Pods that must be removed
    observed: you chose clock
    next: alarm takes 3 of the node's 4 CPUs, so clock's half a CPU still fits.
  afterwards:
    expected: "{expected}"
    observed: you answered {answered}
    next: Run `kubectl apply -f alarm.yaml`, wait a minute, and list the Pods.
  afterwards/moved:
    expected: they no longer exist
    observed: "you answered: they run on another node"
    next: Preemption deletes Pods. A Deployment would create replacements, but these Pods have no controller.
  afterwards/waiting:
    expected: they no longer exist
    observed: "you answered: they wait"
    next: Victims are deleted, not returned to the queue. These Pods have no controller to replace them.
  same-requests:
    expected: "{pod} requests {expected}"
    observed: "{asked}"
    next: Restore the original request. All ten Pods fit without being made smaller.
story:
  PodAssumed: "{object} is assigned to {node}"
  PodUnschedulable: "{object}: no node fits"
  Preempted: "{object} is preempted"
hints:
  - Write down each node's allocatable CPU and each Pod's request. Every node must end up exactly full.
  - The nodes have 3500m, 3500m and 3000m. Place jumbo and ibex first, using spec.nodeName. For preemption, low priority matters more than few victims.
  - Put jumbo and fox on node-a, ibex and horse on node-b, and the rest on node-c. mail and news are preempted and no longer exist.
simplified:
  - Only CPU is scarce in this lab. Real packing has to satisfy memory requests at the same time.
phrases:
  no-request: no request

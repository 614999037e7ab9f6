title: "The scheduler: filter, score, bind"

quiz:
  label-wakes:
    stem: A Pod has been Pending for a minute because no node has the label `disk=ssd`. You add the label to a node. When is the Pod bound?
    options:
      next-round: At the next poll, minutes later
      at-once: Almost as soon as you add the label
      never: Only after you recreate the Pod
    explanations:
      next-round: The scheduler does not poll. It watches nodes, so it sees the label and retries the Pod right away.
      at-once: The new label could change the result of the filter that rejected the Pod, so the scheduler retries it.
      never: The scheduler keeps rejected Pods in a queue and retries them when a relevant change occurs.
  better-node:
    stem: A Pod runs on a crowded node. You uncordon an empty node. Where is the Pod an hour later?
    options:
      stays: Still running on the crowded node
      moves: Moved to the empty node while running
      restarted: Restarted on the empty node
    explanations:
      stays: The scheduler places only Pods that have no node, and nothing rebalances Pods by default.
      moves: A Pod's spec.nodeName cannot change once it is set. Only new Pods can use the empty node.
      restarted: The Pod would have to be deleted first. The scheduler deletes Pods only to preempt them, not to balance load.
  tie:
    stem: Two nodes are identical. You create and delete a small Pod 24 times. Where does it run each time?
    options:
      first-name: On the node whose name sorts first
      least-load: On the node that has been idle longer
      random: On either node, chosen at random
    explanations:
      first-name: Names play no part. The scheduler selects at random among the nodes with the highest total.
      least-load: The scheduler does not track idle time. When totals are equal, it selects at random.
      random: Identical nodes get equal totals, and the scheduler breaks ties at random.
  what-is-filtered:
    stem: What does the scheduler's filter step rule out?
    options:
      nodes: Nodes that cannot run a Pod
      pods: Pods that have waited too long
      containers: Containers that do not fit a node
    explanations:
      nodes: For each Pod, the scheduler rules out the nodes that cannot run it and scores the rest.
      pods: Filtering does not discard Pods. If every node is ruled out, the Pod stays Pending.
      containers: The scheduler places a Pod as a whole, using the combined requests of its containers.
  configured:
    stem: How do you change the weights of the scoring plugins in Kubernetes 1.36?
    options:
      policy: With a Policy file passed to kube-scheduler
      profiles: With a KubeSchedulerConfiguration profile
      node-annotations: With annotations on each of the nodes
    explanations:
      policy: The Policy API was removed in 1.23 and replaced by the profiles of a KubeSchedulerConfiguration.
      profiles: A profile lists plugins, weights and arguments. A Pod selects a profile with spec.schedulerName.
      node-annotations: Weights are part of the scheduler's own configuration, so node annotations cannot change them.
  tries-in-silence:
    stem: A new Pod fits on no node, and nothing in the cluster changes for three minutes. Counting the first attempt, how many times does the scheduler try to place it?
    explanations:
      right: It tries once. It then waits for a relevant change, or for the five-minute safety net.
      wrong: While nothing changes, another attempt would give the same result. The scheduler waits for a relevant change or for five minutes.
      scheduler/tries-every-second: There is no one-second timer. The backoff applies to Pods that a change has made eligible for another attempt.
      scheduler/polls: The scheduler does not poll every minute. It sets the Pod aside until a relevant change occurs.
  hungry-node:
    stem: Two identical nodes each run one Pod that requests 512Mi. The Pod on node-a actually uses far more memory than the one on node-b. Where does the next small Pod go?
    options:
      frugal: To node-b, which has more free memory
      hungry: To node-a, because nodes are filled first
      either: To either node, selected at random
    explanations:
      frugal: The scheduler does not see memory usage. It adds up requests, which are equal here.
      hungry: Filling nodes first requires the MostAllocated strategy. That also counts requests, which are equal here.
      either: Equal requests give equal scores, so the scheduler selects at random. Usage plays no part.
  taint-and-running:
    stem: You add the taint `team=web:NoSchedule` to a node. What happens to a running Pod there that does not tolerate it?
    options:
      evicted: It is evicted after a few minutes
      stays: It keeps running on that node
      moved: It moves to an untainted node
    explanations:
      evicted: Only the NoExecute effect evicts Pods. NoSchedule is checked when a Pod is being scheduled.
      stays: NoSchedule applies only to Pods that do not have a node yet.
      moved: Pods do not move. Even with NoExecute, the Pod would be deleted and its controller would create another.
  scored-nodes:
    stem: A Pod has no tolerations, and four nodes have room for it. One has a NoSchedule taint, one has a PreferNoSchedule taint, and two have none. How many are scored?
    explanations:
      right: Three are scored. NoSchedule filters a node out, whereas PreferNoSchedule only lowers its score.
      wrong: Rule out the nodes that a filter rejects, and count the rest. Only one of the two taint effects is a filter.
      scheduler/every-node-is-scored: The node with the NoSchedule taint is filtered out before scoring begins.
  preference-closed:
    stem: A Pod has preferred node affinity for node-a, with weight 100. node-a is cordoned, and node-b has room. What happens to the Pod?
    options:
      elsewhere: It runs on node-b instead
      waits: It waits for node-a to be uncordoned
      forced: It runs on node-a anyway
    explanations:
      elsewhere: A preference adds points only to nodes that pass the filters, so node-b is the only candidate.
      waits: Required affinity would make it wait. A preference does not rule out any node.
      forced: Filtering comes before scoring, so no weight can bring back a cordoned node.
  heals-without:
    stem: The scheduler is down. A container hangs and fails its liveness probe. What happens?
    options:
      hangs-on: Nothing until the scheduler is back
      moved: Its Pod starts on another node
      restarted: It is restarted on the same node
    explanations:
      hangs-on: The kubelet runs probes and acts on them. The scheduler is not involved once a Pod has a node.
      moved: A Pod stays on its node for life. The kubelet restarts the container there.
      restarted: The kubelet runs the probe and restarts the container, neither of which needs the scheduler.
  replaced:
    stem: The node that runs a Deployment's only Pod fails permanently. Twenty minutes later, what runs on the other node?
    options:
      moved: The same Pod, moved from the old node
      new-pod: A new Pod with a different name
      same-again: A new Pod with the same name
    explanations:
      moved: A Pod cannot move, because spec.nodeName cannot change. The old Pod is marked for deletion.
      new-pod: The old Pod is evicted, so the ReplicaSet creates a replacement, which the scheduler binds to the healthy node.
      same-again: A ReplicaSet generates a new name for each Pod. Reusing names is a feature of StatefulSets.
  order:
    stem: Put these steps in the life of a new Pod in order.
    options:
      started: The container starts
      bound: spec.nodeName is set
      created: The API server stores the Pod
      sandbox: The runtime makes the Pod's sandbox
      chosen: The scheduler chooses a node
    explanations:
      right: The Pod is stored without a node. The scheduler chooses one and binds the Pod, and only then does that node's kubelet start work.
      wrong: A kubelet watches only Pods that carry its node's name, so nothing can happen on a node before spec.nodeName is set.
  filter-or-score:
    stem: Does each condition rule a node out, or only change its score?
    options:
      cordon: The node is cordoned
      prefer-taint: The node has a PreferNoSchedule taint
      host-port: The host port is taken on the node
      image-there: The node already has the Pod's image
      room-left: The node has more unrequested CPU than others
      filter: Rules the node out (filter)
      score: Changes its score
    explanations:
      right: A cordon or a port conflict prevents the Pod from running there. The other conditions only make a node better or worse.
      wrong: Ask whether the Pod could run on that node at all. If it could, the condition affects only the score.
  two-big-containers:
    stem: A Pod has two containers that request 3 CPUs each. The cluster has two empty nodes with 4 CPUs each. What happens?
    options:
      split: One container goes to each node
      placed: Both run on one of the nodes
      pending: The whole Pod stays Pending
    explanations:
      split: A Pod's containers share a network and volumes, so they must run on the same node.
      placed: The requests add up to 6 CPUs, and the scheduler does not place more requests on a node than it has allocatable.
      pending: The Pod requests 6 CPUs in total. Neither node has that many, so both are filtered out.
  ports-run-out:
    stem: "A Deployment with `hostPort: 8080` has {replicas} replicas. There are two nodes with plenty of room. How many Pods stay Pending?"
    explanations:
      right: The answer is {pending}. Each node has only one port 8080, so two nodes can run two of these Pods.
      wrong: Each Pod needs port 8080 of its node to itself. Subtract the number of nodes from the number of replicas.
      scheduler/other-pods-do-not-count: Replicas cannot share a host port. The NodePorts filter rejects a node where any other Pod holds it.
  tolerates-all:
    stem: "The only node is cordoned. A new Pod has a toleration with `operator: Exists` and no key. What happens to it?"
    options:
      runs: It runs on the cordoned node
      waits: It waits for the node to be uncordoned
      evicted: It is bound and then evicted
    explanations:
      runs: A cordon counts as the taint node.kubernetes.io/unschedulable, and a toleration without a key matches every taint.
      waits: It would wait without that toleration, but the cordon filter accepts Pods that tolerate node.kubernetes.io/unschedulable.
      evicted: The cordon's taint has the effect NoSchedule, which does not evict Pods.
  cut-off:
    stem: A firewall blocks all traffic between the scheduler and the kubelets. Both can still reach the API server. What happens to a new Pod?
    options:
      pending: It stays Pending with no node
      runs: It is scheduled and runs as usual
      late: It runs after a long delay
    explanations:
      pending: The scheduler sends its Binding to the API server, and the kubelet sees the Pod there. Neither connection is blocked.
      runs: The scheduler and the kubelet communicate only through the API server, so the firewall has no effect.
      late: The scheduler never contacts nodes, so there is no connection that could time out and delay the Pod.

misconceptions:
  polls:
    belief: The scheduler regularly fetches the list of unscheduled Pods.
    truth: It watches the API server. A Pod that fits nowhere waits in a queue until a relevant change occurs.
  tries-every-second:
    belief: A Pod that does not fit is tried again every second.
    truth: It is retried when a relevant object changes, or after about five minutes if nothing does.
  gives-up:
    belief: A Pod that could not be scheduled must be recreated.
    truth: It stays Pending, and the scheduler binds it once a node fits.
  filters-pods:
    belief: Filtering removes unsuitable Pods from the queue.
    truth: Filtering removes unsuitable nodes from one Pod's candidates. The Pod itself stays Pending.
  every-filter-is-asked:
    belief: The scheduler's message lists everything that is wrong with a node.
    truth: Filters run in a fixed order, and only the first one that rejects a node is reported.
  other-pods-do-not-count:
    belief: Two replicas of one application can share a host port.
    truth: Only one Pod on a node can hold a given host port, whichever application it belongs to.
  use-decides:
    belief: A busy node is full, and an idle node has room.
    truth: The default scheduler counts requests and ignores actual usage.
  every-node-is-scored:
    belief: Every node gets a score.
    truth: Only nodes that passed every filter are scored.
  emptiest-wins:
    belief: The emptiest node wins.
    truth: The highest total score wins, and free resources are only one part of it.
  fullest-wins:
    belief: By default, the scheduler fills one node before using the next.
    truth: The default strategy, LeastAllocated, favors emptier nodes. Packing requires MostAllocated.
  score-is-one-number:
    belief: All scoring plugins count equally.
    truth: "Each plugin's score is multiplied by its weight: 3 for taints, 2 for affinity and spreading, and 1 for the others."
  score-before-the-pod:
    belief: A node is scored on its current requests alone.
    truth: The score includes the requests of the Pod being scheduled.
  policy-file:
    belief: Scoring is configured by a policy file.
    truth: It is configured by the profiles of a KubeSchedulerConfiguration. The Policy API was removed in 1.23.
  first-name-wins-ties:
    belief: When nodes tie, the first in alphabetical order wins.
    truth: The scheduler selects one of the highest-scoring nodes at random.
  least-load-breaks-ties:
    belief: When nodes tie, the least loaded one wins.
    truth: Requests are already part of the score, and usage is ignored. Ties are broken at random.
  preference-is-a-guarantee:
    belief: Preferred affinity guarantees that the Pod runs on that node.
    truth: It adds to the node's score. Another node can still score higher, or be the only one that fits.
  taint-is-a-label:
    belief: A matching label or selector lets a Pod onto a tainted node.
    truth: Selectors and taints are checked separately. The Pod needs a toleration for the taint.
  no-schedule-evicts:
    belief: A NoSchedule taint evicts running Pods.
    truth: NoSchedule affects only new Pods. NoExecute is the effect that evicts.
  toleration-is-harmless:
    belief: Tolerating every taint does no harm.
    truth: It also allows the Pod onto cordoned and unhealthy nodes. Tolerate specific keys instead.
  node-name-is-a-wish:
    belief: nodeName asks the scheduler for a node.
    truth: Setting nodeName bypasses the scheduler, so its filters do not run and cordons are ignored.
  calls-the-kubelet:
    belief: The scheduler tells the node to run the Pod.
    truth: It sends a Binding to the API server. The kubelet then sees the Pod through its watch.
  starts-containers:
    belief: The scheduler starts containers.
    truth: It only chooses a node. The kubelet asks the container runtime to start the containers.
  looks-after-pods:
    belief: The scheduler monitors the health of Pods that it has placed.
    truth: Its job ends with the binding. The kubelet restarts containers, and controllers replace Pods.
  rebalances:
    belief: Pods move when a better node appears.
    truth: A Pod is scheduled once, and Kubernetes does not rebalance running Pods by default.
  moves-pods:
    belief: When a node fails, its Pods move to another node.
    truth: Pods do not move. Controllers create replacements, and a Pod without a controller is lost.
  same-pod-again:
    belief: A Deployment's Pod comes back on another node.
    truth: The ReplicaSet creates a different Pod, with a new name and UID.
  splits-a-pod:
    belief: The containers of a Pod can be placed on several nodes.
    truth: The scheduler places whole Pods, so all of a Pod's containers run on one node.

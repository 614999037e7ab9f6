title: Controlling where Pods run

quiz:
  dynamic:
    stem: In a cluster without add-ons, two Pods use all the CPU of one node while another node is idle. What has happened two hours later?
    options:
      moves: One has moved to the idle node
      stays: Both are still on the busy node
      new-pods: Both have been replaced by new Pods
    explanations:
      moves: No default component rebalances Pods by usage, and a Pod cannot change nodes once it is bound.
      stays: The scheduler places each Pod once, based on its requests. High CPU usage does not trigger any change.
      new-pods: A ReplicaSet replaces Pods that have been deleted or have failed. High CPU usage causes neither.
  foreign-guest:
    stem: node-a is labeled team=blue and has more free resources than node-b. Where does a new Pod with no selector go?
    options:
      labelled: To node-a, which has more room
      other: To node-b, the unlabeled node
      waits: Nowhere until it has a selector
    explanations:
      labelled: A label does not keep Pods away. Both nodes pass the filters, and the emptier one scores higher.
      other: Labels affect only Pods that select them. Reserving node-a would require a taint.
      waits: Selectors are optional. A Pod without one can run on a node with any labels.
  tolerant-guest:
    stem: node-a has the taint gpu:NoSchedule. node-b has no taints and more free resources. A Pod tolerates the taint and has no other rules. Where does it go?
    options:
      tainted: To node-a, whose taint it tolerates
      waits: Nowhere, because it has no selector
      other: To node-b, which is emptier
    explanations:
      tainted: A toleration permits a node without favoring it. Both nodes pass the filters, and node-b scores higher.
      waits: The Pod needs no selector. It is allowed on both nodes, so it is scheduled.
      other: Both nodes pass the filters, and the emptier one scores higher. To require node-a, the Pod would also need a selector.
  label-lost:
    stem: A running Pod has required node affinity for `disk=ssd`. You move that label from its node to another. Where is the Pod an hour later?
    options:
      moves: On the node that now has the label
      evicted: Nowhere, because it was evicted
      stays: On the node where it started
    explanations:
      moves: A Pod cannot change nodes, and no default controller replaces it because of a label change.
      evicted: A NoExecute taint would evict it, but node affinity is checked only during scheduling.
      stays: The rule is IgnoredDuringExecution, so later label changes do not affect a running Pod.
  resize-fits:
    stem: A running Pod requests 500m of CPU and has no resizePolicy. You request 700m through the `resize` subresource, and the node has room. What happens?
    options:
      refused: The API server rejects the change
      grows: It gets 700m and its container keeps running
      restarted: It gets 700m after a restart
    explanations:
      refused: An ordinary update would be rejected, but the resize subresource accepts changes to CPU and memory.
      grows: The kubelet updates the running container's cgroup and reports the new request in the Pod's status.
      restarted: The container restarts only if its resizePolicy says RestartContainer for that resource.
  resize-waits:
    stem: You resize a Pod to 1500m of CPU. The node is large enough, but another Pod has requested the room. An hour later, that Pod is deleted. What happens to the resize?
    options:
      by-itself: The kubelet applies it automatically
      forgotten: You have to request it a second time
      moved: It was already applied on another node
    explanations:
      by-itself: The resize was deferred, and the kubelet retries deferred resizes when resources become free.
      forgotten: The new request remains in the Pod's spec, so the kubelet can apply it once there is room.
      moved: A resize does not move a Pod. It waits for room on the Pod's own node.
  descheduler-places:
    stem: A busy node has low requests, and an idle node has high requests. A descheduler that measures usage evicts a Pod from the busy node. Where does the default scheduler put its replacement?
    options:
      sleeping: On the node that is idle
      nowhere: Nowhere until the load drops
      busy: Back on the busy node
    explanations:
      sleeping: The descheduler does not choose a destination. The scheduler sees only requests, which are higher on the idle node.
      nowhere: The replacement's requests fit, so the scheduler places it immediately regardless of load.
      busy: Measured by requests, the busy node is emptier and scores higher. The two tools work against each other.
  same-priority:
    stem: A Pod with priority 1000 has requested all of the only node's CPU. A second Pod arrives with the same priority and request. What happens?
    options:
      waits: The second Pod stays Pending for now
      evicts: The first Pod is preempted
      shares: Both Pods run and share the CPU
    explanations:
      waits: Only Pods of strictly lower priority can be preempted, and there are none.
      evicts: Pods of equal priority do not preempt each other. Otherwise their replacements could do so endlessly.
      shares: The scheduler does not let the requests on a node exceed its allocatable resources.
  victims:
    stem: A node with 4 allocatable CPUs runs four low-priority Pods that request 1 CPU each. A high-priority Pod needs {asked} of those CPUs. How many Pods are preempted?
    explanations:
      right: The answer is {right}. The scheduler removes only as many Pods as it needs to make room.
      wrong: Each victim frees one CPU, and the scheduler removes no more Pods than necessary.
      scheduling-methods/preemption-clears-the-node: The scheduler considers all four, but keeps every Pod that still fits alongside the new one.
  closed-zone:
    stem: "Six Pods must spread over two zones with `maxSkew: {skew}` and `DoNotSchedule`. One zone has no Pods, and all its nodes are cordoned. How many of the six run?"
    explanations:
      right: The answer is {right}. The cordoned zone still counts, with 0 Pods, and the other zone can exceed that only by maxSkew.
      wrong: The cordoned zone stays at 0 Pods, and the difference between the zones cannot exceed maxSkew.
      scheduling-methods/closed-zones-do-not-count: By default, a cordoned zone still counts when skew is calculated, so it limits the other zone.
  allocatable:
    stem: An empty node has 4 CPUs and reserves {kept} for the system. Ten Pods each request 500m. How many fit?
    explanations:
      right: The answer is {right}. Requests are counted against allocatable, which is capacity minus the reservation.
      wrong: Subtract the reservation from the capacity, then divide by half a CPU.
      scheduling-methods/capacity-is-for-pods: Eight Pods would need all 4 CPUs, but the reserved part is not allocatable.
  zero-points:
    stem: A scheduler's only scoring plugin gives every node 0 points. What happens to a Pod that passes the filters on every node?
    options:
      waits: It stays Pending with no node
      placed: It goes to a randomly selected node
      default: The default scheduler takes over
    explanations:
      waits: Scores only rank the nodes that passed the filters. A score of 0 does not rule a node out.
      placed: All nodes tie for the highest score, so the scheduler selects one at random.
      default: Only the scheduler named in the Pod's schedulerName handles it. There is no fallback.
  how-it-gets-in:
    stem: You have written a scheduler plugin for a real cluster. How do you install it?
    options:
      uploaded: Upload its source code with kubectl
      each-node: Install it as a program on each node
      compiled: Compile it into a scheduler binary
    explanations:
      uploaded: Kubernetes has no API for uploading plugins. A profile can enable only plugins that are built into the scheduler.
      each-node: Scheduling decisions are made in the scheduler process, so a program on each node would not be called.
      compiled: You build a scheduler that includes the plugin, enable it in a profile, and select that profile with spec.schedulerName.
  which-field:
    stem: Match each requirement with the rule that expresses it.
    options:
      not-that-label: Never on nodes with this label
      not-beside: Never on a node that runs a certain Pod
      rather-there: On nodes with this label if possible
      keep-others-out: No other team's Pods on this node
      preferred: preferred node affinity
      taint: a taint on the node
      not-in: required node affinity with NotIn
      pod-anti-affinity: Pod anti-affinity
    explanations:
      right: Node affinity matches node labels, Pod anti-affinity looks at other Pods, and a taint lets a node repel Pods.
      wrong: For each requirement, ask whether it belongs to the Pod or the node, and whether it concerns node labels or other Pods.
  who-isolates:
    stem: Which component enforces each kind of separation?
    options:
      taint: "Taint: keeps new Pods off a node"
      quota: "ResourceQuota: caps a namespace's resources"
      network-policy: "NetworkPolicy: restricts connections"
      runtime-class: "RuntimeClass: gives a Pod its own kernel"
      network-plugin: the network plugin
      scheduler: the scheduler
      container-runtime: the container runtime
      api-server: the API server
    explanations:
      right: The scheduler only chooses nodes. Quotas apply when objects are created, network policies when packets are sent, and runtime classes when Pods start.
      wrong: "Ask when each rule applies: when an object is created, when a Pod is placed or started, or when a packet is sent."
  apart:
    stem: Taints and selectors keep two teams on separate nodes, and nothing else is configured. One team's Pod connects to the other's by IP address. What happens?
    options:
      cut-off: The connection times out
      same-node-only: It is refused across nodes
      reached: The connection succeeds
    explanations:
      cut-off: Placement rules do not restrict traffic. Without a NetworkPolicy, Pods can reach each other.
      same-node-only: The Pod network connects Pods on different nodes as well as on the same node.
      reached: Pods on different nodes still share the Pod network. Restricting traffic takes a NetworkPolicy and a network plugin that enforces it.
  wrong-effect:
    stem: |-
      An empty node has the label `pool=batch` and the taint `team=data:NoExecute`. A Pod with these rules stays `Pending`. What is wrong?

      ```yaml
      nodeSelector:
        pool: batch
      tolerations:
        - key: team
          operator: Exists
          effect: NoSchedule
      ```
    options:
      value: The toleration needs a `value`
      effect: The toleration has another effect
      key: The label and the taint need the same key
    explanations:
      value: With `Exists`, a toleration matches any value of its key, and must not name one.
      effect: A toleration that names an effect matches only taints with that effect, so this taint still repels the Pod.
      key: Labels and taints are independent. The selector matches the label, and the toleration has to match the taint.
  either-term:
    stem: |-
      This required node affinity should keep a database on fast disks in the production pool. Yet it was placed on a test node with `disk=ssd`. What is wrong?

      ```yaml
      nodeSelectorTerms:
        - matchExpressions:
            - { key: pool, operator: In, values: [production] }
        - matchExpressions:
            - { key: disk, operator: In, values: [ssd] }
      ```
    options:
      terms: The expressions are in separate terms
      order: The second expression overrides the first
      full: The production nodes have no room left
    explanations:
      terms: A node has to match just one term. To require both labels, put both expressions under one `matchExpressions`.
      order: The order makes no difference. A production node with a slow disk would be accepted too.
      full: The scheduler does not relax a required rule when nodes are full. The test node satisfies this rule as it is written.
  one-zone:
    stem: |-
      A cluster has nodes in three zones. The three replicas of `api` have this constraint, but they were in one zone when it failed. What is wrong?

      ```yaml
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: api }
      ```
    options:
      skew: The allowed skew is too large
      soft: The rule is just a preference
      domain: It counts the wrong domains
    explanations:
      skew: One is the smallest possible value. Counted over zones, it would put one replica in each.
      soft: "`DoNotSchedule` makes it mandatory, and the scheduler did obey it: each replica had its own node."
      domain: Each node is a domain here, so three nodes of one zone satisfy it. Use the key `topology.kubernetes.io/zone`.
  give-it-a-node:
    stem: Only `{node}` has the hardware that this Pod asks for. Get the Pod running there, without changing it.
    explanations:
      right: The scheduler knows this hardware only by its label, and tries a waiting Pod again when a node changes.
      wrong: What does the scheduler compare a `nodeSelector` with? Only the node that has the hardware should match.
      other-node: A node without the hardware matches the selector too, so the next Pod could run there.
  lift-a-taint:
    stem: The work on `worker-1` is finished, but `app` still waits. Let ordinary Pods run there again, and change no more than that takes.
    explanations:
      right: "`NoSchedule` ruled the node out. `PreferNoSchedule` only makes the scheduler look elsewhere first, and there is no other node."
      wrong: Only one of the two effects forbids new Pods. The command that adds a taint also removes one.
      other-taint: The node should be left with exactly one taint, `old:PreferNoSchedule`, which keeps no Pod from running.
  match-the-taint:
    stem: This Pod should run on the nodes of the team `{value}`, and tolerate no other team's taint. Fix it.
    explanations:
      right: A toleration has to agree with the taint in its key, its value and any effect that it names.
      wrong: Compare the toleration with the taint, part by part. It must not match the taints of other teams.
      expires: With `tolerationSeconds`, the Pod is evicted when that time is up. It should be able to stay.
      other-teams: The Pod also tolerates the taint of another team, so it could run on that team's nodes.

misconceptions:
  dynamic-by-default:
    belief: Kubernetes moves Pods away from busy nodes.
    truth: No default component rebalances Pods according to usage, and a Pod never changes nodes.
  descheduler-places:
    belief: The descheduler moves Pods to better nodes.
    truth: It only evicts. A controller creates a replacement, which the scheduler places by its own rules.
  selector-repels:
    belief: A node selector reserves a node for the Pods that select it.
    truth: A selector restricts only the Pod that has it. Use a taint to keep other Pods off the node.
  toleration-attracts:
    belief: A toleration sends a Pod to the tainted node.
    truth: It only permits that node. A selector or affinity is needed to require it.
  rules-hold-for-ever:
    belief: When a node loses a required label, its Pods are evicted.
    truth: Affinity is checked during scheduling and ignored once the Pod is running.
  closed-zones-do-not-count:
    belief: A spread constraint ignores zones whose nodes are cordoned.
    truth: By default, such a zone still counts, so it limits how many Pods the other zones can take.
  capacity-is-for-pods:
    belief: Pods can request all of a node's CPU capacity.
    truth: Some capacity can be reserved for the system. Pods can request only what is allocatable.
  requests-are-fixed:
    belief: A Pod's requests are fixed when it is created.
    truth: You can change a running Pod's CPU and memory through its resize subresource, which has been stable since 1.35.
  resize-restarts:
    belief: A resize restarts the container.
    truth: The container restarts only if its resizePolicy requires that.
  deferred-is-refused:
    belief: A resize that does not fit yet must be requested again.
    truth: The resize is deferred, and the kubelet retries it when resources become free.
  equals-preempt:
    belief: A new Pod can preempt a Pod of the same priority.
    truth: Only Pods of lower priority are preempted.
  preemption-clears-the-node:
    belief: Preemption removes every lower-priority Pod from a node.
    truth: Pods that still fit alongside the new Pod are left running.
  victims-wait:
    belief: Preempted Pods wait until there is room again.
    truth: They are deleted, and replaced only if a controller such as a ReplicaSet owns them.
  score-excludes:
    belief: A score of 0 rules a node out.
    truth: Only filters rule nodes out. If every node scores 0, one is selected at random.
  scheduler-isolates:
    belief: Applications on separate nodes are isolated from each other.
    truth: They have separate CPU and memory, but still share the cluster's network and API.
  plugins-are-uploaded:
    belief: A scheduler plugin is a file that you add to the cluster.
    truth: It is compiled into a scheduler binary and enabled in a profile.

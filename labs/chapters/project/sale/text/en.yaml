checks:
  sale:
    title: In the sale, each receipt is sent within 75 seconds
    proves: The HPA adds workers when their utilization rises, so the owner pays for them only during the sale.
  drain:
    title: No customer notices when two nodes are drained
    proves: A budget makes the second drain wait until the Pods that the first one evicted are back. Real nodes also need CPU time to spare.
  lost-node:
    title: The shop works again 70 seconds after a node is lost
    proves: Kubernetes replaces a lost node's Pods only after five minutes, so another replica must already run elsewhere.
  reserved:
    title: No Pod of web, api or worker runs on worker-1
messages:
  sale:
    expected: every order succeeds, and gets its receipt within 75 seconds
    observed: "{found}. Ready workers: {count}; {cause}"
    happened: "The sale overwhelmed the shop, with {count} of its workers ready: {found} ({cause})."
    next: An HPA compares the workers' CPU usage with their request. Check that request, its target and its maximum.
  unscheduled:
    expected: a node for each new Pod
    observed: a Pod stays Pending, because its rule for spreading allows no node
    happened: The shop needed another Pod, but its rule for spreading allowed no node.
    next: Let Pods share a node. Anti-affinity forbids that, and a spread constraint counts the empty `worker-1` unless its `nodeTaintsPolicy` says otherwise.
  sale/stays:
    expected: the extra workers leave after the sale
    observed: the HPA {name} never scales down
    happened: The owner would keep paying for the sale's workers, because the HPA `{name}` never scales down.
    next: "Remove `selectPolicy: Disabled`. The stabilization window already keeps the workers for a while."
  sale/cost:
    expected: at most 8 workers
    observed: there are {count}
    happened: The owner paid for {count} workers, having agreed to 8.
    next: Lower the HPA's `maxReplicas`.
  drain:
    expected: no visit or order fails during the drains
    observed: "{found}; {cause}"
    happened: "Customers noticed the drains: {found} ({cause})."
    next: What makes an eviction wait until each program has another Pod that is really ready?
  drain/database:
    expected: the database keeps running during the drains
    observed: "{found}. The database was evicted from {node}"
    happened: "The database was among the Pods evicted from `{node}`, and customers noticed the drain: {found}."
    next: Keep it on `worker-1`, with a toleration and a node selector. Its volume cannot move, so start over in your own cluster.
  drain/stuck:
    expected: both drains end within four minutes
    observed: the drain of {node} has not ended; {cause}
    happened: After four minutes, the host was still waiting to patch `{node}` ({cause}).
    next: Check `kubectl get pdb -A`, and look for Pending Pods. A single replica with `minAvailable` can never be evicted, and staging has single replicas.
  lost-node:
    expected: orders succeed and get their receipts 70 seconds after the loss
    observed: "{found}. These had all their Pods on {node}: {programs}"
    happened: Customers still suffered 70 seconds after `{node}` went down with every Pod of {programs}.
    next: Each program needs a replica on both nodes, although the scheduler prefers one of them. The database belongs on `worker-1`.
  lost-node/spread:
    expected: orders succeed and get their receipts 70 seconds after the loss
    happened: "The shop had not recovered 70 seconds after losing a node: {found}."
    next: Each program had a Pod on another node. Can those Pods reach each other, and do the work alone?
  lost-node/other:
    expected: the shop survives the loss of either node
    observed: "These have all their Pods on {node}: {programs}"
    happened: If `{node}` lost power, the shop would lose every Pod of {programs}.
    next: Each program needs a replica on both nodes, and the database belongs on `worker-1`.
  reserved:
    expected: worker-1 is left to the databases
    observed: the Pod {pod} runs there
    happened: "`{pod}` took room on `worker-1`, which is reserved for databases."
    next: Only the database should tolerate that node's taint.
story:
  rush: the sale begins
  drain: the host drains two nodes, one after the other
  lost-node: a node loses power
phrases:
  no-autoscaler: the namespace default has no HorizontalPodAutoscaler
  autoscaler-blind: the HPA {name} has no utilization to go by
  autoscaler-sees: the HPA {name} sees a utilization of {utilization}%, and may go up to {max} replicas
  all-were-evicted: for a moment, a program had no ready Pod
  budget-blocks: the budget {name} in the namespace {namespace} allows no disruption
  no-budget-blocks: no budget blocks it now
hints:
  - Take one day at a time. Run `kubectl get pods -o wide`, and ask what would be left without `worker-2`. Then rehearse the drains, and watch the Pods of `api`.
  - The sale needs an HPA and a CPU request, the drains need budgets, and the lost node needs two replicas of each program, spread by a rule. Staging inherits all of that, and must still have one Pod of each.
  - "Give `worker` a request of `100m`, and an HPA from 2 to 8 replicas at 50%. Give `web` and `api` budgets with `maxUnavailable: 1`. Spread all three by host name, with `DoNotSchedule`, `matchLabelKeys` and `nodeTaintsPolicy: Honor`. Pin the database with `disk: ssd` and a toleration."
simplified:
  - The database and the Gateway's proxy still depend on one node. Surviving its loss would take a replicated database.
  - Each bad day starts with the Pods spread. After the drains they would all stay on `worker-2` until you replace them.
  - Only the workers can be overloaded here.

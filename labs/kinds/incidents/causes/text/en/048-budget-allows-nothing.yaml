title: A disruption budget that allows no disruption
change: The API's PodDisruptionBudget was tightened to keep all its replicas available. A trial drain of `<<node.other>>` was then given up.
explanation: >-
  A drain evicts Pods, and the API server refuses an eviction that would break a budget. An evicted Pod is replaced only afterwards, so a
  budget that demands every replica blocks the drain for good. Rollouts and deletions ignore budgets, which is why nothing else failed.
  Allow one Pod to be unavailable.
diagnosis:
  - The drain cannot evict the API's Pod.
  - The budget allows no disruption, although all replicas are healthy.
wrong:
  delete-it: Without a budget, a drain may evict all replicas at the same time.

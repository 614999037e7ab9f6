terms:
  - { term: eviction, chinese: 驱逐 }
  - { term: heartbeat, chinese: 心跳 }
predictions:
  losses:
    ask: How many Pods are evicted within ten minutes?
    options:
      one: One node in zone b fails
      three: Three of the four nodes in zone b fail
      zone: All four nodes in zone b fail
      all: All eight nodes fail
      evicted: evicted Pods
  pace:
    ask: When all of zone b fails, how many seconds pass between tainting one node and the next?
checks:
  some:
    title: One node, or one whole zone
    proves: When the failure has a clear extent and other nodes are healthy, Pods are evicted so that they can be replaced.
  doubtful:
    title: Most of a zone, or every node
    proves: These patterns suggest a network problem, so the node controller pauses evictions.
  pace:
    title: The eviction rate
    proves: The default of 0.1 nodes per second limits the damage from a false alarm.
messages:
  some:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Each node runs one Pod. Decide whether the controller evicts in this scenario, then count the affected nodes.
  some/none:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: When one whole zone fails and another is healthy, eviction proceeds at the normal rate. Count that zone's Pods.
  doubtful:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The node controller holds back when a failure looks like a network problem. Compare this scenario with the chapter's rules.
  doubtful/three:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Three of four nodes is above the 55% threshold without being the whole zone. In a small cluster, evictions in that zone stop.
  doubtful/all:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: When every zone is unreachable, the controller suspects its own connection and stops evicting.
  pace:
    expected: "{expected}"
    observed: you answered {answered}
    next: The limit is 0.1 nodes per second. Convert that to seconds per node.
  pace/together:
    expected: "{expected}"
    observed: you answered {answered}
    next: The nodes become NotReady together, but receive the NoExecute taint at 0.1 nodes per second. Convert that to seconds per node.
story:
  lost: the nodes in zone b stop sending heartbeats
hints:
  - For each scenario, work out which share of zone b has failed, and whether any zone is still healthy.
  - Eviction proceeds for a single node or a whole zone. In a small cluster, it stops for most of a zone or for all zones.
  - The evictions are 1, 0, 4 and 0, and the interval is 10 seconds.
simplified:
  - Here the Leases of a zone expire together. If they expire one after another, a real controller may evict Pods before it sees that the whole zone is down.
  - If a mostly unreachable zone has more than 50 nodes, its Pods are still evicted, at a tenth of the normal rate.

title: Prepare the next node for maintenance
task: |
  The nodes are being patched one after the other, and `<<nodes.new>>` is finished.

  1. Return `<<nodes.new>>` to service.
  2. Make `<<nodes.old>>` unschedulable, and move all Pods off it except those of DaemonSets. Their replacements must run.

  Do not change any workload or disruption budget.
checks:
  returned: <<nodes.new>> is schedulable
  drained: <<nodes.old>> is drained, and its Pods run elsewhere
phrases:
  cordoned: the node is still cordoned
  nodes: "the Pods are on these nodes, or in these phases: {found}"
explanation: |
  Uncordon first. Otherwise the replacement of the first evicted Pod has nowhere to run, and the disruption budget blocks the second eviction.

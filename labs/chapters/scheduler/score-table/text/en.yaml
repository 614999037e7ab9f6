terms:
  - { term: score, chinese: 优选（打分） }
  - { term: allocatable, chinese: 可分配资源 }
  - { term: affinity, chinese: 亲和性 }
steps:
  prefers-c, not-chained: "`web` is faster on a solid-state disk, but `node-c` loses on points. Change `web.yaml` so that the node with `disk=ssd` wins even when it is busier, with the others as a fallback, and press **Apply**."
  fit-a: "`NodeResourcesFit` averages the percentages of CPU and memory left once `web` adds its 1 CPU and 2048 MiB. Of the allocatable 4 CPUs and 8092 MiB on `node-a`, 1 CPU and 1024 MiB are already requested."
  fit-b: Of the 4 CPUs and 8092 MiB on `node-b`, 2 CPUs and 4096 MiB are already requested. `web` requests 1 CPU and 2048 MiB.
  fit-c: Before the test added Pods, all 4 CPUs and 8092 MiB on `node-c` were free. `web` requests 1 CPU and 2048 MiB.
  taint-a: The plugin `TaintToleration` scores from 0 to 100, with the weight 3. `node-a` has no taints.
  taint-c: Only `node-c` has a `PreferNoSchedule` taint. Score it for the original `web`, which had no toleration.
  scored: The fourth node, `node-d`, is empty and has the taint `gpu:NoSchedule`.
  winner: |-
    Take the original `web` again. Only `NodeResourcesFit` (weight 1) and `TaintToleration` (weight 3) make a difference for it.

    `cat nodes.txt`
predictions:
  fit-a:
    ask: NodeResourcesFit of node-a (0 to 100)
  fit-b:
    ask: NodeResourcesFit of node-b
  fit-c:
    ask: NodeResourcesFit of node-c
  taint-a:
    ask: TaintToleration of node-a, times its weight
  taint-c:
    ask: TaintToleration of node-c, times its weight
  scored:
    ask: How many of the four nodes are scored?
  winner:
    ask: Where does web run?
    options:
      node-a: node-a
      node-b: node-b
      node-c: node-c
      node-d: node-d
checks:
  fit-a:
    title: NodeResourcesFit of node-a
    proves: The score is based on requests, including those of the new Pod.
  fit-b:
    title: NodeResourcesFit of node-b
    proves: CPU and memory count equally by default.
  fit-c:
    title: NodeResourcesFit of node-c
    proves: Even an empty node scores below 100, because the new Pod's requests count.
  taint-a:
    title: TaintToleration of node-a
    proves: A plugin's score of 0 to 100 is multiplied by its weight.
  taint-c:
    title: TaintToleration of node-c
    proves: PreferNoSchedule lowers a node's score without ruling it out.
  scored:
    title: Nodes that are scored
    proves: Only nodes that passed every filter are scored.
  winner:
    title: The chosen node
    proves: The highest total wins, which need not be the emptiest node.
  not-chained:
    title: While the SSD node is cordoned, web can run on node-a and on node-b, but not on node-d or a cordoned node
    proves: A preference leaves the other nodes available.
  prefers-c:
    title: web chooses node-c even when node-a is emptier
    proves: The toleration removes the penalty, and the preference adds 200 points.
  same-web:
    title: web keeps its replica count, image and requests
    proves: Only the placement rules needed to change.
messages:
  fit-a:
    expected: "{expected}"
    observed: you answered {answered}
    next: Calculate the percentage of allocatable CPU, and of memory, that remains free with web on the node. Average the two, dropping fractions at each step.
  fit-b:
    expected: "{expected}"
    observed: you answered {answered}
    next: Calculate the percentage of allocatable CPU, and of memory, that remains free with web on the node. Average the two, dropping fractions at each step.
  fit-c:
    expected: "{expected}"
    observed: you answered {answered}
    next: Calculate the percentage of allocatable CPU, and of memory, that remains free with web on the node. Average the two, dropping fractions at each step.
  fit-a/before:
    expected: "{expected}"
    observed: you answered {answered}
    next: You scored the node without the new Pod. Subtract web's requests as well before you calculate the free percentages.
  fit-b/before:
    expected: "{expected}"
    observed: you answered {answered}
    next: You scored the node without the new Pod. Subtract web's requests as well before you calculate the free percentages.
  fit-c/before:
    expected: "{expected}"
    observed: you answered {answered}
    next: You scored the node without the new Pod. Subtract web's requests as well before you calculate the free percentages.
  taint-a:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-a has no taints, so it gets the plugin's full score. Multiply that by the weight.
  taint-a/unweighted:
    expected: "{expected}"
    observed: you answered {answered}
    next: That is the score before weighting. Multiply it by the weight of TaintToleration.
  taint-c:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-c has the most untolerated PreferNoSchedule taints, so it gets the plugin's lowest score.
  taint-c/refused:
    expected: "{expected}"
    observed: you answered {answered}
    next: web does not tolerate the PreferNoSchedule taint on node-c, so that node gets the plugin's lowest score.
  scored:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only nodes that pass the filters are scored. Check which taint effect rules a node out.
  scored/every-node:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-d has a NoSchedule taint, so it is filtered out before scoring.
  winner/node-b:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-b is the fullest node, and LeastAllocated favors free resources. Compare the totals.
  winner/node-c:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-c is the emptiest candidate, but its taint costs 300 points. Compare the totals.
  winner/node-d:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-d is empty, but its NoSchedule taint rules it out before scoring.
  not-chained:
    expected: node-a or node-b
    observed: "{nodes}"
    happened: With `node-c` cordoned, `web` did not fall back to an available `node-a` or `node-b`.
    next: Which nodes do your rules and tolerations allow?
  not-chained/required:
    expected: node-a or node-b
    observed: "{nodes}"
    happened: With `node-c` cordoned, `web` did not fall back to an available `node-a` or `node-b`.
    next: Does your rule filter nodes, or score them?
  not-chained/node-name:
    expected: node-a or node-b
    observed: "{nodes}"
    happened: With `nodeName`, the Pod bypasses the scheduler.
    next: Look for a Scheduled event on the Pod. Did the scheduler have a choice?
  prefers-c:
    expected: node-c
    observed: "{nodes}"
    happened: After a test added other Pods to `node-c`, `web` did not go there.
    next: Compare your rules with the label and taint in `kubectl describe node node-c`.
  prefers-c/no-toleration:
    expected: node-c
    observed: "{nodes}"
    happened: After a test added other Pods to `node-c`, `web` did not go there.
    next: Read `kubectl describe node node-c`. What costs it more points than a preference can give?
  prefers-c/no-preference:
    expected: node-c, although others are emptier
    observed: "{nodes}"
    happened: After a test added other Pods to `node-c`, `web` did not go there.
    next: Which kind of rule would give a node points for its disk?
  same-web:
    expected: "Deployment web: 1 replica, its image, cpu 1, memory 2Gi"
    observed: "{what}"
    happened: "More than the placement changed: {what}."
    next: Undo that change.
  web/node-name:
    expected: a preferred rule
    observed: nodeName is set
    happened: With `nodeName`, the Pod bypasses the scheduler.
    next: Look for a Scheduled event on the Pod. Did the scheduler have a choice?
  web/required:
    expected: a preferred rule
    observed: a nodeSelector or required affinity
    happened: "`web` could stay `Pending` while other nodes have room."
    next: Does your rule filter nodes, or score them?
  web/no-preference:
    expected: a preference for disk=ssd
    observed: none
    happened: Another node could outscore the one with the SSD.
    next: Which kind of rule would give a node points for its disk?
  web/no-toleration:
    expected: a toleration for the taint spot
    observed: spot is not tolerated
    happened: Another node could outscore the one with the SSD.
    next: Read `kubectl describe node node-c`. What costs it more points than a preference can give?
  prefers-c/label:
    expected: the Pod follows the label disk=ssd when it moves to node-b
    observed: it went to {nodes}
    happened: When the label `disk=ssd` moved to `node-b`, `web` did not follow.
    next: Prefer the label and its value, not a node's name.
story:
  close: node-c is cordoned, and web is scaled to 0 and back to 1
  reopen: node-c is uncordoned, and filler Pods request {fillers} of its CPUs
  again: web is scaled to 0 and back to 1 once more
  PodAssumed: "{object} is assigned to {node}"
  PodUnschedulable: "{object}: no node fits"
hints:
  - Read `kubectl describe node node-c`. What costs this node points, and what could earn it some?
  - Preferred node affinity is worth 200 points, but the untolerated taint costs 300, so you need two changes.
  - "Tolerate `spot` with `operator: Exists`. Under `affinity.nodeAffinity`, add `preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: { matchExpressions: [{ key: disk, operator: In, values: [ssd] }] } }]`."
simplified:
  - The simulation also scores topology spread and balanced allocation. They do not change the winner here, so the task leaves them out.

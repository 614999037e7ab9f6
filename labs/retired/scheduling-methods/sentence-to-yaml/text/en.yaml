terms:
  - { term: node selector, chinese: 节点选择器 }
  - { term: affinity, chinese: 亲和性 }
  - { term: anti-affinity, chinese: 反亲和性 }
  - { term: taint, chinese: 污点 }
  - { term: toleration, chinese: 容忍度 }
  - { term: topology spread constraint, chinese: 拓扑分布约束 }
checks:
  search:
    title: search runs only on SSD nodes
    proves: A required label filters out the other nodes.
  report:
    title: report prefers the west but can run elsewhere
    proves: A preference affects the score without ruling nodes out.
  archive:
    title: archive avoids SSD nodes
    proves: NotIn also matches nodes that lack the label.
  ledger:
    title: ledger never shares a node with a database
    proves: Pod anti-affinity depends on which Pods a node runs.
  cache:
    title: cache always shares a node with a database
    proves: Pod affinity follows the matching Pods wherever they run.
  trainer:
    title: trainer runs only on the GPU node
    proves: The toleration permits the node, and the selector requires it.
  agent:
    title: agent can use any schedulable node, including the GPU node
    proves: A toleration adds an option without requiring it.
  web:
    title: web is spread over the zones
    proves: DoNotSchedule leaves a Pod Pending rather than exceed maxSkew.
  same-apps:
    title: The eight Deployments keep their images and replica counts
    proves: Only the placement rules needed to change.
messages:
  search/other-disk:
    expected: search runs only on nodes with disktype=ssd
    observed: it also ran on a node with disktype={disk}
    next: Require the label's value, and not only its presence.
  search:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Compare the label and value in your rule with `nodes.txt`. Is the rule mandatory?
  report:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Which zone does `nodes.txt` give for that node? report needs a rule that scores nodes without filtering them.
  archive:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Look up that node's disk in `nodes.txt`. Some nodes have no such label, so which operator covers them too?
  ledger:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Find the databases with `kubectl get pods -l app=database -o wide`. This requirement is about other Pods, not about node labels.
  cache:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Find the databases with `kubectl get pods -l app=database -o wide`. What does your `topologyKey` count as together?
  trainer:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Read the events of trainer's Pod. What lets it onto the GPU node, and what keeps it off the others?
  agent:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Cordon all nodes but the GPU node, recreate agent's Pod, and read its events. Then try the opposite.
  web:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Count web's Pods per zone in `kubectl get pods -o wide`. Which Pods does your rule count, and over which label?
  by-name:
    expected: a rule that also holds for nodes that join later
    observed: the rule names specific nodes
    next: Node names change when the hardware does. Select the node label or the Pod label that describes the requirement.
  only-wished:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: The Pod landed on an unsuitable node when no other was open. Does your rule filter nodes, or only score them?
  demanded:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: The Pod stayed Pending when only the east was open. Read its requirement again.
  label-alone:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: Read the Pod's FailedScheduling event, and compare it with `kubectl describe node node-5`.
  tolerates-all:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: A cordon is a taint too. Which taints does your toleration match?
  toleration-alone:
    expected: "{expected}"
    observed: "{nodes}. Schedulable nodes: {open}"
    next: A toleration permits the GPU node. What keeps the Pod off the other four?
  same-apps:
    expected: "eight Deployments with the original image: web with 3 replicas, the others with 1"
    observed: "{what}"
    next: Only placement rules may change. Undo the other change.
phrases:
  spread: "{running} of {replicas} Pods on a node, neither zone two ahead"
story:
  round-0: the SSD label moves from node-3 to node-2, and the Pods are recreated
  round-1: every node except node-2 is cordoned, and the Pods are recreated
  round-2: every node except node-1 is cordoned, and the Pods are recreated
  round-3: every node except node-5 is cordoned, and the Pods are recreated
  PodAssumed: "{object} is assigned to {node}"
hints:
  - For each requirement, ask whether it concerns node labels or other Pods, and whether it is mandatory.
  - search, report and archive depend on node labels. ledger, cache and web depend on other Pods. trainer and agent need a toleration. Quote the label value "true".
  - "search: nodeSelector. report: preferred nodeAffinity. archive: required nodeAffinity with NotIn. ledger: podAntiAffinity. cache: podAffinity. trainer: selector and toleration. agent: toleration only. web: topologySpreadConstraints."
simplified:
  - During grading, the recreated Pods are bound to nodes but their containers are not started.

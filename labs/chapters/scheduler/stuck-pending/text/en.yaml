terms:
  - { term: Pending, chinese: 等待中 }
  - { term: scheduling gate, chinese: 调度门 }
  - { term: toleration, chinese: 容忍度 }
steps:
  big: Six Pods cannot be scheduled, each for its own reason, and the comments in `pods.yaml` say what they really need. Press **Apply**, ask `kubectl describe pod big` why the first one waits, and fix it.
  trainer: |-
    `trainer` asks for the GPU node, which is empty. Find out why it still waits, and get it running there.

    `kubectl describe pod trainer`
  ledger: |-
    The accountants are waiting for `ledger`. Get it running with its data.

    `kubectl describe pod ledger`
  exporter: |-
    Monitoring expects `exporter` on port 9100 of a node. Find it a place.

    `kubectl describe pod exporter`
  release: |-
    `release` has been approved, yet the scheduler has not even tried to place it. Get it started.

    `kubectl get pod release`
  cache: |-
    `cache` needs a solid-state disk, and the cluster has one. Bring the two together.

    `kubectl describe pod cache`
  reasons, wake: Think back to the original `pods.yaml`.
predictions:
  reasons:
    ask: What keeps each Pod Pending?
    options:
      big: big
      trainer: trainer
      ledger: ledger
      exporter: exporter
      release: release
      cache: cache
      requests: its request
      taint: a taint
      volume: the location of its volume
      port: a host port
      gate: a scheduling gate
      labels: a label that no node has
  wake:
    ask: Suppose that you leave cache unchanged and give node-a the exact label in its selector. When is cache scheduled?
    options:
      five-minutes: At the scheduler's next poll, minutes later
      at-once: Almost immediately after the change
      after-restart: After you restart the scheduler or the Pod
checks:
  reasons:
    title: The six causes
    proves: The event and the Pod's spec together identify the obstacle.
  wake:
    title: When a waiting Pod is retried
    proves: The scheduler retries a Pod when its watch reports a relevant change.
  big:
    title: big runs with the CPU it needs
    proves: A Pod's requests must fit on a single node.
  trainer:
    title: trainer runs on the GPU node
    proves: The selector requires the node, and the toleration permits it.
  ledger:
    title: ledger runs with its volume
    proves: A zonal volume restricts its Pod to that zone.
  exporter:
    title: exporter runs and has its host port
    proves: Only one Pod on a node can hold a given host port.
  release:
    title: release runs
    proves: The scheduler considers a Pod once it has no scheduling gates.
  cache:
    title: cache runs on the node with the right disk
    proves: A selector must match a label exactly.
  same-cluster:
    title: The nodes and the Pod metrics are unchanged
    proves: All six problems could be fixed in the Pods.
messages:
  reasons:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Read that Pod's events again. Decide which node it should run on, and find the reason that applies to that node.
  reasons/selector-is-wrong:
    expected: a taint
    observed: a label that no node has, for trainer
    next: The selector does match one node, as `kubectl get nodes -l gpu=true` shows. Describe that node to see what keeps trainer off it.
  reasons/zone-is-wrong:
    expected: the location of its volume
    observed: a label that no node has, for ledger
    next: node-a matches the selector, but the PersistentVolume is available only in the zone west. See its nodeAffinity in cluster.yaml.
  wake/five-minutes:
    expected: "{expected}"
    observed: you predicted a poll every few minutes
    next: The scheduler watches nodes, so a new label triggers a retry of the Pods that were rejected because of labels.
  wake/after-restart:
    expected: "{expected}"
    observed: you predicted a restart
    next: The Pod stays in the scheduler's queue, and a relevant change to a node triggers a retry. No restart is needed.
  big:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`big` is not running."
    next: Read its events in `kubectl describe pod big`, and compare its request with the comment above the Pod.
  trainer:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`trainer` is not running."
    next: Find the node that trainer selects, and read `kubectl describe node` for it. What keeps the Pod off?
  ledger:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`ledger` is not running."
    next: Read its events. Compare the nodes that it may use with the node affinity in `kubectl describe pv`.
  exporter:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`exporter` is not running."
    next: Read exporter's event. Which nodes may it use, and who has its port there?
  release:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`release` is not running."
    next: Read its STATUS in `kubectl get pods`, and then its spec.
  cache:
    expected: the Pod is Running
    observed: "{what}"
    happened: "`cache` is not running."
    next: Read its events in `kubectl describe pod cache`, and compare its selector with `kubectl get nodes --show-labels`.
  big/intent:
    expected: big requests at least 1.6 CPUs
    observed: "{what}"
    happened: The Pod starts, but {what}.
    next: Compare the request with the comment above the Pod.
  trainer/intent:
    expected: trainer runs on node-c
    observed: "{what}"
    happened: The Pod starts, but {what}.
    next: trainer needs the GPU node. Which part of its spec sent it there?
  ledger/intent:
    expected: ledger runs with the claim ledger
    observed: "{what}"
    happened: The Pod starts, but {what}.
    next: Read the comment above ledger. Which does it need, its volume or its zone?
  exporter/intent:
    expected: exporter has the host port 9100
    observed: "{what}"
    happened: The Pod starts, but {what}.
    next: Read the comment above exporter. Which does it need, its port or its node?
  release/intent:
    expected: the Pod is Running
    observed: "{what}"
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  cache/intent:
    expected: cache runs on a node with disktype=ssd
    observed: "{what}"
    happened: The Pod starts, but {what}.
    next: cache still needs an SSD. Compare its original selector with `kubectl get nodes --show-labels`.
  big/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  trainer/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  ledger/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  exporter/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  release/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  cache/gone:
    expected: the Pod is Running
    observed: "{what}"
    happened: One of the six Pods is missing.
    next: All six Pods must exist and run. Put back any that you removed or renamed.
  same-cluster:
    expected: nodes and metrics as they were
    observed: "{what}"
    happened: "The cluster itself was changed: {what}."
    next: The nodes and the Pod metrics must stay as they were. Undo that change and edit pods.yaml instead.
phrases:
  requests: it requests {asked} CPU
  no-gpu: it runs on {node}, which has no GPU
  not-mounted: its volume is not mounted at /data
  no-host-port: it is not reachable on TCP port 9100 of its node
  no-disk: it runs on {node}, which has no such disk
  missing: it is not there
  not-considered: Pending, and the scheduler has not considered it
  taint-gone: the taint of node-c is gone
  labels-changed: the labels of node-a have changed
  metrics-gone: the Pod metrics is gone
  would-move: it would run on {other} if {node} were cordoned
story:
  scheduler-dies: the scheduler is killed
  PodUnschedulable: "{object}: no node fits"
  PodAssumed: "{object} is assigned to {node}"
hints:
  - For each Pod, decide which node it should run on. Then find the part of its FailedScheduling event that describes that node.
  - A selector that rejects two nodes may be working as intended, so look at the third. A Pod with a scheduling gate has no FailedScheduling event.
  - Request 1.6 CPUs for big, and tolerate gpu for trainer. Remove the selectors of ledger and exporter and the gate of release. Correct sdd to ssd for cache.
simplified:
  - The volume is a hostPath with node affinity, which plays the part of a cloud disk that is tied to one zone.

steps:
  follows, only-there: "`reader` fetches large files from the Pod labeled `app=store`, which may move to another node any day. Edit `reader.yaml` and press **Apply**, so that a new reader runs only where the store is."
checks:
  ready: { title: One reader is ready }
  follows:
    title: A new reader follows the store to another node
    proves: Pod affinity refers to Pods, wherever they run.
  only-there: { title: A new reader runs on no other node }
messages:
  ready:
    expected: 1 ready replica
    happened: "`reader` does not have its one ready Pod."
    next: Read the events in `kubectl describe pods -l app=reader`.
  ready/image:
    expected: the image workbook.example/web-app:1.0
    happened: "`reader` no longer runs `workbook.example/web-app:1.0`."
    next: Restore the image.
  follows:
    expected: a new reader on worker-1 after the store has moved there
    happened: A test moved the store to `worker-1`, but {found}.
    next: Use a rule about the store's Pod instead of a node.
  only-there:
    expected: a new reader waits while the store's node is cordoned
    happened: With the store's node cordoned, a new reader started elsewhere instead of waiting.
    next: Make the rule mandatory, with one node as its topology domain.
  only-there/selector:
    expected: a new reader waits while the store's node is cordoned, even if other Pods run on worker-1
    happened: A new reader followed a Pod that is not the store.
    next: Make the `labelSelector` match only the store. An empty selector matches every Pod in the namespace.
phrases:
  no-node: the new reader has no node
  placed: the new reader is on {nodes}
hints:
  - A node selector would stay behind when the store moves. Which kind of rule refers to other Pods?
  - Required Pod affinity allows only the topology domains in which a matching Pod runs.
  - "Add a required `podAffinity` to the template, with the label `app: store` and the `topologyKey` `kubernetes.io/hostname`."

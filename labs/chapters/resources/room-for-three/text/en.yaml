steps:
  running, honest: |-
    Two of three `search` replicas never start, on a node that is mostly idle. Find out why, then correct `search.yaml` and press **Apply**, so that all three run, each assured of what it really uses.

    `kubectl get pods`
checks:
  running:
    title: All three replicas run
    proves: The scheduler adds up requests, and the three now fit into the node's allocatable resources.
  honest:
    title: Each replica requests some CPU, and at least the memory that it uses
  same:
    title: search keeps its image, its environment and three replicas
messages:
  running:
    expected: 3 ready replicas
    happened: "`search` did not end up with three ready replicas."
    next: Read the events of a Pod that does not run, and compare them with `kubectl describe node`.
  honest:
    expected: a memory request that covers the real use
    happened: The memory request does not cover what a replica uses.
    next: "`kubectl top pods` shows what a replica uses. Check the unit too."
  honest/cpu:
    expected: a CPU request
    happened: The replicas have no CPU request.
    next: Without one, the container gets almost no CPU time on a busy node. `kubectl top pods` shows its use.
  same:
    expected: the same application and replica count
    observed: they have changed
    happened: The image, command, environment or replica count has changed.
    next: Undo that change. Only `resources` needs to change.
milestones:
  cpu:
    gained: The CPU requests of three replicas now fit on the node.
  memory:
    gained: The memory requests of three replicas now fit on the node.
facts:
  full: The scheduler found too little room on the node for what a replica requested.
hints:
  - "`kubectl describe pod` says what a Pending Pod lacks, and `kubectl top pods` what the running one uses."
  - Three times each request must fit into `Allocatable` in `kubectl describe node`. Both CPU and memory are short.
  - "A replica uses about 310Mi and almost no CPU. Request `cpu: 100m` and `memory: 400Mi`."

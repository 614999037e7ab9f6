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
    next: Read the events of a Pod that does not run. Compare `Allocatable` in `kubectl describe node` with three times your requests.
  honest:
    expected: a memory request that covers the real use
    next: "`kubectl top pods` shows what a replica uses. Check the unit too."
  honest/cpu:
    expected: a CPU request
    next: Without one, the container gets almost no CPU time on a busy node. `kubectl top pods` shows its use.
  same:
    expected: the same application and replica count
    observed: they have changed
    next: Compare `kubectl describe deployment search` with the original file. Only `resources` needs to change.
hints:
  - "`kubectl describe pod` says what a Pending Pod lacks, and `kubectl top pods` what the running one uses."
  - Three times each request must fit into `Allocatable` in `kubectl describe node`. Both CPU and memory are short.
  - "A replica uses about 310Mi and almost no CPU. Request `cpu: 100m` and `memory: 400Mi`."

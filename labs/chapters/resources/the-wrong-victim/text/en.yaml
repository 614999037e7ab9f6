checks:
  survives:
    title: orders keeps running, and the report is evicted instead
  covered:
    title: orders would outlast any Pod that exceeds its request
    proves: The kubelet first considers the Pods that use more than they requested.
  room: { title: The node still has room to schedule the report }
  same:
    title: orders keeps its image, its environment and one replica
messages:
  survives:
    expected: orders is ready, and the report was evicted
    observed: another outcome
    next: Run the test in the task, then `kubectl get pods`. `kubectl describe pod` says why a Pod was chosen or killed.
  covered:
    expected: orders is not among the first candidates for eviction
    observed: "it still is: {found}"
    next: Compare `kubectl top pods` with `Requests` in `kubectl describe pod`.
  room:
    expected: the report is assigned to worker-1
    next: Compare `Allocated resources` in `kubectl describe node` with what the report requests.
  same:
    expected: the same application and replica count
    observed: they have changed
    next: Compare `kubectl describe deployment orders` with the original file. Only `resources` needs to change.
hints:
  - Run `kubectl describe pod` on the Pod of `orders` that is not running. `Message` has two numbers about its container.
  - The kubelet chooses among the Pods that use more memory than they requested. Adding a limit does not take `orders` out of that group.
  - "`orders` uses 900Mi and requests 100Mi. Raise the memory request to `1000Mi`, which leaves room for the report's 600Mi."

steps:
  survives, room, covered: |-
    Another team's report ran the node short of memory, and the kubelet evicted `orders`. Find out why it chose `orders`, then change `resources` in `orders.yaml` so that it is no longer an early candidate, and press **Apply**.

    `kubectl get pods`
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
    happened: "`orders` did not outlast the report."
    next: "`kubectl describe pods` says why a Pod was evicted, killed or never scheduled."
  covered:
    expected: orders is not among the first candidates for eviction
    observed: "it still is: {found}"
    happened: "`orders` is still among the first candidates for eviction."
    next: Compare `kubectl top pods` with `Requests` in `kubectl describe pod`.
  room:
    expected: the report is assigned to worker-1
    happened: The report could not be scheduled on `worker-1`.
    next: Compare `Allocated resources` in `kubectl describe node` with what the report requests.
  same:
    expected: the same application and replica count
    observed: they have changed
    happened: The image, command, environment or replica count has changed.
    next: Undo that change. Only `resources` needs to change.
hints:
  - Run `kubectl describe pod` on the Pod of `orders` that is not running. `Message` has two numbers about its container.
  - The kubelet chooses among the Pods that use more memory than they requested. Adding a limit does not take `orders` out of that group.
  - "`orders` uses 900Mi and requests 100Mi. Raise the memory request to `1000Mi`, which leaves room for the report's 600Mi."

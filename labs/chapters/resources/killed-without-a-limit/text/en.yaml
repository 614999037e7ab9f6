steps:
  running: |-
    `pricing` is killed as it starts, although the node has free memory and `pricing.yaml` sets no limit. Find out why, then correct the file and press **Apply**.

    `kubectl get pods`
  tight, guaranteed: |-
    Every sale depends on `pricing`, but memory is expensive. Measure what it uses, and give it the QoS class `Guaranteed` with at most 1.5 times that much memory.

    `sleep 30; kubectl top pods`
checks:
  running:
    title: pricing keeps running
    proves: A container's own limit takes the place of the namespace's default.
  guaranteed:
    title: Its QoS class is Guaranteed
    proves: A Pod is Guaranteed when its requests equal its limits, for both CPU and memory.
  tight: { title: The memory limit is at most 1.5 times the real use }
  same:
    title: pricing keeps its image, its environment and one replica
messages:
  running:
    expected: a ready Pod without restarts
    observed: the Pod of pricing is missing, is not ready or has restarted
    happened: No Pod of `pricing` stayed ready without a restart.
    next: Compare `kubectl describe pod` with the file. If there is no Pod at all, run `kubectl events`.
  guaranteed:
    expected: Guaranteed
    happened: "`pricing` is not running as one `Guaranteed` Pod."
    next: Compare `Requests` with `Limits` in `kubectl describe pod`, for both CPU and memory.
  tight:
    expected: a limit of at most 1.5 times the real use
    observed: a larger one
    happened: "`pricing` may take more than 1.5 times the memory that it uses."
    next: Run `sleep 30`, then `kubectl top pods`.
  same:
    expected: the same application and replica count
    observed: they have changed
    happened: The image, command, environment or replica count has changed.
    next: Undo that change. Only `resources` needs to change.
facts:
  default: A LimitRange gives a memory limit to each container that sets none.
hints:
  - "`kubectl describe pod` shows a limit that is not in your file. `kubectl describe limitrange` shows where it comes from."
  - Start with a generous limit, measure with `kubectl top pods`, and then tighten it. `Guaranteed` needs requests that equal the limits, for both CPU and memory.
  - "The application uses 340Mi. Set `cpu: 200m` and `memory: 448Mi` under both `requests` and `limits`."

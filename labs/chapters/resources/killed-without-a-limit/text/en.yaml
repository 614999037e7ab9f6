checks:
  running:
    title: pricing keeps running
    proves: A container's own limit takes the place of the namespace's default.
  guaranteed: { title: Its QoS class is Guaranteed }
  tight: { title: The memory limit is at most 1.5 times the real use }
  same:
    title: pricing keeps its image, its environment and one replica
messages:
  running:
    expected: a ready Pod without restarts
    observed: the Pod of pricing is missing, is not ready or has restarted
    next: Read `Last State` and `Limits` in `kubectl describe pod`. If there is no Pod at all, run `kubectl events`.
  guaranteed:
    expected: Guaranteed
    next: Compare `Requests` with `Limits` in `kubectl describe pod`, for both CPU and memory.
  tight:
    expected: a limit of at most 1.5 times the real use
    observed: a larger one
    next: "`kubectl top pods` shows the use once the Pod has run for half a minute."
  same:
    expected: the same application and replica count
    observed: they have changed
    next: Compare `kubectl describe deployment pricing` with the original file. Only `resources` needs to change.
hints:
  - "`kubectl describe pod` shows a limit that is not in your file. `kubectl describe limitrange` shows where it comes from."
  - Start with a generous limit, measure with `kubectl top pods`, and then tighten it. `Guaranteed` needs requests that equal the limits, for both CPU and memory.
  - "The application uses 340Mi. Set `cpu: 200m` and `memory: 448Mi` under both `requests` and `limits`."

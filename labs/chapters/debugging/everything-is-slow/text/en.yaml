steps:
  calm, capped: |-
    Every team on `worker-1` complains that it is slow, yet nothing has crashed. Find the one container that is responsible, and limit it to half a CPU until its team wakes up.

    `kubectl top nodes`
checks:
  calm:
    title: The node is mostly idle
    proves: The kernel throttles the container at its CPU limit.
  capped: { title: The responsible container runs with half a CPU }
  innocent: { title: No other container gets a CPU limit }
messages:
  capped/stopped:
    expected: a running catalog
    observed: it has no replicas
    happened: "`catalog` is down, because it has no replicas."
    next: Scale it up again, and limit the busy container instead.
  calm:
    expected: less than one CPU in use
    happened: "`worker-1` is still busy."
    next: Compare what the Pods of all namespaces use, not what they request. Measurements lag by up to half a minute.
  capped:
    expected: the busy container uses half a CPU
    observed: it uses another amount, or does not run
    happened: The busy container is not running with half a CPU, which its team still needs.
    next: "`kubectl top pods -A --containers` shows each container's use."
  innocent:
    expected: a limit on one container
    observed: another container has one too
    happened: A container that did not cause the load now has a CPU limit.
    next: "`kubectl describe node` lists the limits of all Pods. Without `-c`, `kubectl set resources` changes every container of a Pod."
  capped/removed:
    expected: a running container `thumbnails`
    observed: it was removed
    happened: The container `thumbnails` is gone, although its team still needs it.
    next: Undo that command, and limit the container instead.
hints:
  - "`kubectl top nodes` tells you which resource is short. The Pods are in several namespaces."
  - "`kubectl top pods -A --sort-by=cpu` finds the Pod, and `--containers` divides its use among its containers."
  - Run `kubectl set resources deployment catalog -n shop -c thumbnails --limits=cpu=500m`, and measure again after half a minute.

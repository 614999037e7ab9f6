level:
  learned: A readiness probe kills nothing, so it can afford to be strict. But what if there is no spare?
checks:
  spared: { title: No kill }
  served: { title: Everyone is served from 21 s }
  returns: { title: The shop returns }
messages:
  spared:
    expected: no needless kill
    observed: the container was killed
    happened: The shop is killed, and comes back with the same errors.
    next: Which kind of probe would leave it running?
  served:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: Customers keep reaching the failing shop for too long.
    next: A readiness probe diverts them only after `failureThreshold` failures.
  returns:
    expected: the Pod is ready in the end
    observed: it is not ready
    happened: The shop has recovered, but gets no customers.
    next: The probe must succeed again soon after the errors end.
  returns/late:
    expected: the Pod is ready before the errors begin
    observed: it was not
    happened: "The shop got no customers before its errors either, so the probe diverted none: it only started late."
    next: "The probe must succeed while the shop works."
hints:
  - Replace `liveness` with `readiness`, and then lower one of the two numbers.
simplified:
  - The ConfigMap sets how long the application needs to start.
  - The errors stand for a cause outside the container that affects only this Pod, such as a fault of its disk.

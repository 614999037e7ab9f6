level:
  learned: "A slow start needs its own time limit: a startup probe's period × threshold. But what if no restart can help?"
checks:
  killed: { title: Frozen shop killed by 23 s }
  served: { title: Customers are served from 48 s }
messages:
  killed/early:
    expected: the first kill is within the goal
    observed: it was not
    happened: "Too deadly: the shop is killed before it has even started."
    next: Leave it time to start.
  served:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: The liveness probe kills the shop before it has started, again and again.
    next: Hold that probe back during the start.
  served/budget:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: The startup probe ran out of tries, and killed the shop itself.
    next: "`periodSeconds` × `failureThreshold` must cover the whole climb."
  served/late:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: The shop was up, but customers had to wait for a probe to notice.
    next: Probe more often, with more tries.
  killed/path:
    expected: the first kill is within the goal
    observed: it was not
    happened: The probe got 404, which counts as a failure.
    next: The shop responds at `/healthz`.
  killed:
    expected: the first kill is within the goal
    observed: it was not
    happened: Now the freeze goes unnoticed for too long.
    next: A strict liveness probe must take over as soon as the shop is up.
hints:
  - Five tries, 3 seconds apart, allow 15 seconds. The shop needs 20.
simplified:
  - The ConfigMap sets how long the application needs to start.
  - The first start is quick, as for an application that has to repair its data only after a crash.
  - This kubelet lacks a bug that came with Kubernetes 1.35, which lets the liveness probe run before the startup probe after a restart.

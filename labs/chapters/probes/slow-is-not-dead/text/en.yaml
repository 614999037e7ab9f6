level:
  learned: A timeout longer than the slowest reply tells busy from frozen. But what if the restart itself is slow?
checks:
  killed: { title: Frozen shop killed by 25 s }
  served: { title: Everyone is served in the rush }
messages:
  killed/early:
    expected: the first kill is within the goal
    observed: it was not
    happened: "Too deadly: the shop is killed before it has even started."
    next: Leave it time to start.
  served:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: The probe gives up before the busy shop replies.
    next: How long does a reply take?
  killed:
    expected: the first kill is within the goal
    observed: it was not
    happened: Now the frozen shop is spared for too long.
    next: Keep the probe quick, but make a slow reply count as a success.
  killed/timeout:
    expected: the first kill is within the goal
    observed: it was not
    happened: Each probe now waits so long that the freeze drags on.
    next: Wait only a little longer than a busy reply takes.
hints:
  - A busy reply takes 2.5 seconds, and `timeoutSeconds` is how long each probe waits for it.
simplified:
  - The ConfigMap sets how long the application needs to start.
  - The busy time adds 2.5 seconds to each response.

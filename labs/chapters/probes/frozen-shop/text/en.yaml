level:
  learned: A liveness probe restarts a frozen container, and forgives a single failure. Could it kill a healthy one?
  controls: { kill: Failures until the kill }
checks:
  spared: { title: No kill before the freeze }
  served: { title: Customers are served from 39 s }
messages:
  served:
    expected: every customer in the goal is served
    observed: some requests failed
    happened: The shop stays frozen for too long, and its customers get no reply.
    next: Allow fewer failures.
  spared:
    expected: no needless kill
    observed: the container was killed
    happened: The shop was killed before it froze, although it still worked.
    next: One slow reply should not be fatal.
hints:
  - Drag left until the faces in the dashed frame smile, but stop before 1.
simplified:
  - The ConfigMap sets how long the application needs to start.
  - The busy time adds 2.5 seconds to each response.

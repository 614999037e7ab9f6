level:
  learned: Three slow replies in a row look like a freeze, so your probe caused an outage. Can it tell the two apart?
  controls: { period: Seconds between probes }
checks:
  killed: { title: Killed during the rush }
  spared: { title: Alive until then }
messages:
  killed:
    expected: a kill within the goal
    observed: there was none
    happened: The shop survives, because a success resets the count.
    next: Squeeze three failures into the rush.
  spared:
    expected: no needless kill
    observed: the container was killed
    happened: "Too deadly: the shop was killed before the rush had begun."
    next: Leave it time to start.
hints:
  - The rush lasts 16 seconds, and three probes must fail within it.
simplified:
  - The ConfigMap sets how long the application needs to start.
  - The busy time adds 2.5 seconds to each response.

level:
  learned: The grace period must cover the pause plus the shutdown. The timing is right now, but what if SIGTERM never arrives?
  controls: { pause: Seconds until SIGTERM, grace: Seconds until SIGKILL }
checks:
  no-lost: { title: Every customer is served }
  finishes: { title: Every order is saved }
  in-time: { title: Exits within 13 s }
messages:
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The shop closed at SIGTERM, while customers were still being sent to it."
    next: The application stops listening at SIGTERM, however long the grace period is.
  no-lost/unused:
    expected: the Pod serves until its deletion
    observed: it got no requests
    happened: The Service sent `web` no requests at all.
    next: The Pod must be running and ready, with its original name and label.
  finishes:
    expected: a complete shutdown
    observed: it was cut off
    happened: SIGKILL struck while the shop was still saving orders.
    next: The pause and the 4-second shutdown must both fit into the grace period. Otherwise, SIGKILL can follow SIGTERM after only 2 seconds.
  finishes/no-signal:
    expected: a complete shutdown
    observed: it never began
    happened: The application got no SIGTERM during the test.
    next: The pause needs to outlast only the traffic.
  in-time:
    expected: an exit within 13 s
    observed: it was still running
    happened: The Pod was still running after 13 s, long after its last request.
    next: Shorten the pause. Grace time that is left over delays nothing.
milestones:
  fewer: { gained: "Closer: more customers got in, but not all." }
hints:
  - Move SIGTERM just past the yellow bar, and then SIGKILL at least 4 seconds past SIGTERM.
simplified:
  - kube-proxy is delayed on purpose. A quiet cluster needs less time, and an external load balancer often more, so measure yours and add a margin.
  - The orders illustrate how far the shutdown got. Each stands for an eighth of its work.

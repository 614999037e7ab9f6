level:
  learned: A preStop pause keeps the Pod serving until the traffic has moved away. So is a longer pause always safer?
  controls: { pause: Seconds until SIGTERM }
checks:
  no-lost: { title: Every customer is served }
  in-time: { title: Exits within 7.5 s }
messages:
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The shop closed at SIGTERM, while customers were still being sent to it."
    next: Delay SIGTERM until the yellow bar has ended.
  no-lost/unused:
    expected: the Pod serves until its deletion
    observed: it got no requests
    happened: The Service sent `web` no requests at all.
    next: The Pod must be running and ready, with its original name and label.
  longer-grace:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The Pod exited without using its longer grace period."
    next: A grace period is only a limit. Delay SIGTERM itself.
  in-time:
    expected: an exit within 7.5 s
    observed: it was still running
    happened: The Pod was still running after 7.5 s, long after its last request.
    next: An idle Pod holds up a node drain, so shorten the pause.
milestones:
  fewer: { gained: "Closer: more customers got in, but not all." }
hints:
  - Traffic arrives for 3.5 seconds after the deletion, so `seconds` must be a little more than that.
simplified:
  - kube-proxy is delayed on purpose. A quiet cluster needs less time, and an external load balancer often more, so measure yours and add a margin.

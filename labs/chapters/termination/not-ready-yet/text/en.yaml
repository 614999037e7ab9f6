level:
  learned: A probe protects a Pod's first seconds, and a pause its last. But a rollout now waits for each probe, so how fast can you replace four Pods?
checks:
  no-lost: { title: Every customer is served }
  in-time: { title: Gets traffic within 8 s }
messages:
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "Requests reached the Pod before it was listening."
    next: Unless a probe asks the application, a Pod is ready as soon as its container starts.
  no-lost/liveness:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: "The liveness probe held no traffic back."
    next: It can only restart the container. Use a readiness probe.
  in-time:
    expected: traffic within 8 s
    observed: it came later
    happened: The Pod could serve, but sat idle until its next probe.
    next: Probe sooner. By default, `periodSeconds` is 10.
  in-time/never:
    expected: traffic within 8 s
    observed: none came
    happened: The Pod got no traffic at all, which would stall a rollout.
    next: The probe must succeed in time. Does it ask for `/ready` on port 8080?
milestones:
  fewer: { gained: "Closer: more customers got in, but not all." }
hints:
  - Put the example on the empty line, indented like `lifecycle`, and change its path, port and period.
simplified:
  - The ConfigMap makes the application take 4 seconds to start.

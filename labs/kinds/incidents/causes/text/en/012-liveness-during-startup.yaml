title: A liveness probe that fires during startup
change: Version <<nextVersion>> of the API was released. It needs <<startSeconds>> seconds to start, and its probes were left as they were.
explanation: >-
  The liveness probe begins after 5 seconds and allows three failures, so the kubelet killed each new container before it could listen.
  The log showed no error, because nothing was wrong with the application. A startup probe holds the liveness probe back until the
  server has responded once, and keeps it quick afterwards.
diagnosis:
  - The new Pod restarts and never becomes ready.
  - The kubelet kills it because its liveness probe fails.
  - The probe gives up before the application has started.
wrong:
  no-liveness: Without a liveness probe, a container that hangs later is never restarted.

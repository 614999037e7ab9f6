title: A startup probe on a path that does not exist
change: Version <<nextVersion>> was released, with a startup probe on `<<endpoint.unknown>>` that was copied from another application.
explanation: >-
  The server started within seconds, but replied to that path with 404. The kubelet killed the container whenever the
  startup budget ran out, and the rollout waited for the new Pod. The server's own path is `<<endpoint.live>>`.
rule: A restart count names no cause, but the events do, and a 404 means that the server is up but does not know the probe's path.
diagnosis:
  - The new Pod is not ready, and its container is being restarted.
  - The server had finished its start when it was killed.
  - It replies to the startup probe, with 503 while it warms up and then with 404.
  - That probe asks `<<endpoint.unknown>>`, which the server's log does not list.
wrong:
  more-time: More time only postpones the restart. Read all of the new Pod's events, and see how the last attempts fail.
  thorough: "`<<endpoint.full>>` also fails while `<<api>>` is down, so the kubelet would then kill every container that starts."

title: A readiness probe on the wrong port
change: The database got a readiness probe that was copied from another server, which listens on port <<probePort>>.
explanation: >-
  A StatefulSet stops the old Pod before it starts the new one. PostgreSQL started normally, but the probe found nothing on its port, so
  the Pod stayed out of the Service and the API's connections were refused. Correct the probe, then delete the Pod, because a
  StatefulSet does not continue a rollout while a Pod is not ready.
diagnosis:
  - The database is running, but not ready.
  - Its readiness probe is refused on port <<probePort>>.
  - The server's port is 5432.
wrong:
  publish-not-ready: That sends traffic to Pods whether or not they can serve it, and the Pod is still not ready.
  template-only: A StatefulSet waits for a Pod that is not ready, even after its template has changed. Check whether the Pod was replaced.

checks:
  running: { title: Two replicas run and are up to date }
  reachable: { title: The timetable is served at ferry.example }
  release:
    title: A release loses no requests
    proves: A Pod has to be ready before it gets traffic, and keep serving until it gets none.
story:
  release: A release replaces the Pods.
messages:
  running:
    expected: 2/2 replicas, both up to date
    next: Run `kubectl get pods`, and read the events of one that is not ready.
  reachable:
    expected: the timetable
    next: Test from the Pod outwards. Compare the port in `kubectl get endpointslices` with the server's, then run `kubectl describe httproute`, or the same for an Ingress.
  release:
    expected: no failed request
    next: Do requests fail all the time, when a Pod starts, or when one stops?
  release/probe:
    expected: Pods get traffic only once the server responds
    observed: they count as ready as soon as they start
    next: Look for a line named Readiness in `kubectl describe deployment ferry`.
hints:
  - Work in order. First get the Pods to run, then get a page through the Service and the Gateway, and only then turn to the failed requests.
  - The Pods need the pull secret, and the Service needs the port on which they listen. For the release, add a readiness probe and a preStop delay that outlasts kube-proxy's lag.
  - "Add `imagePullSecrets: [{ name: registry }]`, a `readinessProbe` on port 8080 and `lifecycle.preStop.sleep.seconds: 5`. Set `targetPort: 8080`, and route `ferry.example` to the Service's port 80."
simplified:
  - Each request here opens a new connection. If clients keep theirs, the application must also close them before it exits.

steps:
  running: Your image is in the registry, and the Secret `registry` holds the login. Complete `ferry.yaml` so that two replicas run, and press **Apply**.
  reachable: |-
    The Pods serve on port 8080. Complete `network.yaml` so that this request reaches them through a Gateway (or Ingress) of the class `workbook`, and the Service's port 80.

    `curl -H 'Host: ferry.example' 203.0.113.10`
  release: A release replaces the Pods while passengers use the Service `ferry` on port 80. Make it finish within 50 seconds, use only Pods that respond, and lose no request, although kube-proxy runs up to three seconds behind.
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
    happened: The site did not end up with one Deployment of two ready, up-to-date replicas.
    next: Run `kubectl get pods`, and read the events of one that is not ready.
  reachable:
    expected: the timetable
    happened: A passenger got no timetable from `ferry.example`.
    next: Check the port in `kubectl get endpointslices`, then describe your HTTPRoute or Ingress.
  release:
    expected: no failed request
    happened: During the release, {found}.
    next: Do requests fail all the time, when a Pod starts, or when one stops?
  release/probe:
    expected: Pods get traffic only once the server responds
    observed: a Pod without a server counted as ready
    happened: A new Pod could get requests before its server responds.
    next: Look for a line named Readiness in `kubectl describe deployments`. What does it test?
facts:
  secret: The Pods have no credentials for the registry.
  probe: The Pods of `ferry` have no readiness probe.
  pause: Nothing delays SIGTERM when a Pod of `ferry` is deleted.
hints:
  - Work in order. First get the Pods to run, then get a page through the Service and the Gateway, and only then turn to the failed requests.
  - The Pods need the pull secret, and the Service needs the port on which they listen. For the release, add a readiness probe and a preStop delay that outlasts kube-proxy's lag.
  - "Add `imagePullSecrets: [{ name: registry }]`, a `readinessProbe` on port 8080 and `lifecycle.preStop.sleep.seconds: 5`. Set `targetPort: 8080`, and route `ferry.example` to the Service's port 80."
simplified:
  - Each request here opens a new connection. If clients keep theirs, the application must also close them before it exits.

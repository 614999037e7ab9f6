terms:
  - { term: ClusterIP, chinese: 集群 IP }
  - { term: environment variable, chinese: 环境变量 }
predictions:
  clients:
    ask: Which clients work a minute after the Service is recreated?
    options:
      variable: Reads the variable for each request
      first-answer: Queried DNS once, at startup
      each-time: Queries DNS for each request
      open: Uses a connection opened earlier
      works: works
  change:
    ask: You add the old address to the existing Service with kubectl apply. What happens?
    options:
      changed: The Service moves to the old address
      refused: The API server rejects the change
      second-address: The Service gets both addresses
checks:
  old-clients:
    title: till reaches the Service
    proves: The old address leads to the Pods again, for every client that still uses it.
  clients:
    title: Prediction for the four clients
    proves: A new lookup finds the new address, and an open connection does not need one.
  change:
    title: Prediction for the edit
    proves: A cluster IP can be chosen when a Service is created, but not changed later.
  not-restarted:
    title: till is neither restarted nor replaced
    proves: The client still runs with its original variables.
messages:
  old-clients/rollout:
    expected: a response after a rollout replaces the Pods of web
    next: Compare the Service's selector with `kubectl get pods --show-labels`. Which of those labels will a Pod of the next rollout still have?
  old-clients/other-pod:
    expected: a response from the Pods of the Deployment web
    observed: a connection to {found}
    next: "Keep the Service's selector, `app: web`, and delete any other Pod that it matches."
  old-clients:
    expected: a response at the address that till uses
    observed: the Service has the address {address}
    next: Compare `kubectl exec till -- printenv WEB_SERVICE_HOST` with `kubectl get service web`. Only one of the two can change.
  old-clients/nobody:
    expected: a response at the address that till uses
    observed: no response from the Service
    next: The address is right, but no Pod responds. Run `kubectl get endpointslices`, and check the selector and targetPort.
  clients:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Consider where this client gets the address, and when it last looked it up.
  clients/follows:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Reading a variable again returns the same value, because the environment was fixed when the process started.
  clients/breaks:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The kernel remembers which Pod an open connection goes to. Only new connections use the Service's rules.
  clients/kept:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The recreated Service has a different address, and this client does not look it up again.
  change/changed:
    expected: the change is rejected
    observed: the Service moves
    next: The clusterIP field is immutable. Try the edit and read the error.
  change/second-address:
    expected: the change is rejected
    observed: the Service gets both addresses
    next: A Service has one IPv4 cluster IP, which is set when it is created. Try the edit and read the error.
  not-restarted:
    expected: the original till, older than the Service
    observed: till was restarted or replaced, or the Service is missing
    next: A restart fixes one client and leaves all the others broken. Start over and restore the old address instead.
hints:
  - The old address is still in the environment of `till`.
  - A new Service can request an address with `spec.clusterIP`. The existing Service has to be deleted first.
  - "Add `clusterIP: 10.96.12.34` under `spec` in `service.yaml`, then run `kubectl replace --force -f service.yaml`."

terms:
  - { term: NetworkPolicy, chinese: 网络策略 }
steps:
  frontend: |-
    Since `api` got a NetworkPolicy, the frontend's requests to it time out. Find the mistake in `policy.yaml`, and press **Apply**.

    `kubectl describe service api -n shop`
  nothing-else, still-open: "The policy also lets too much in: `grafana` can open the debugging console. Besides the frontend, admit only `app: prometheus` from `monitoring`, to the metrics on port 9090."
checks:
  frontend:
    title: The frontend reaches the application through the Service
    proves: A policy sees a packet after the Service's address and port have been translated.
  nothing-else:
    title: Every other connection to api is dropped
    proves: Separate peers are alternatives, and a rule without ports allows all ports.
  still-open:
    title: Prometheus can read the metrics, and the policy restricts neither outgoing connections nor the other Pods in shop
    proves: A policy affects only the Pods that it selects.
messages:
  nothing-else/console:
    expected: port 7000 closed to the frontend
    observed: an open connection
    happened: The frontend can now open the debugging console on port 7000 too.
    next: Keep `api` under the policy, and limit the frontend's rule to the port on which the application listens.
  still-open/egress:
    expected: outgoing connections to stay unrestricted
    happened: The policy blocks outgoing connections too.
    next: Read the last lines of `kubectl describe networkpolicy api -n shop`. Which directions does the policy affect?
  frontend:
    expected: a frontend Pod to connect to the Service `api`
    happened: A frontend Pod cannot reach the application.
    next: Follow a request through `kubectl describe networkpolicy,service api -n shop`. What does it look like when it reaches the Pod?
  nothing-else/peers:
    expected: only the two kinds of client to be admitted
    happened: "With test Pods added, {found}."
    next: Count the `From:` lines in `kubectl describe networkpolicy api -n shop`. Each is a separate peer. Which one admits this client?
  nothing-else/ports:
    expected: each client to reach only its own port
    happened: "With test Pods added, {found}."
    next: Read each `To Port` line in `kubectl describe networkpolicy api -n shop`. Which rule admits this port?
  still-open/metrics:
    expected: Prometheus to read the metrics
    happened: A Prometheus Pod cannot read the metrics on port 9090.
    next: Compare the peers and ports in `kubectl describe networkpolicy api -n shop` with `kubectl get pods -n monitoring --show-labels`.
  still-open/neighbors:
    expected: the other Pods in `shop` to stay unrestricted
    happened: The policy also blocks connections to other Pods in `shop`.
    next: Compare the first `PodSelector` in `kubectl describe networkpolicy api -n shop` with `kubectl get pods -n shop --show-labels`.
facts:
  port: The Service `api` forwards its port 80 to port 8080 of the Pod.
hints:
  - "`kubectl describe networkpolicy api -n shop` shows how Kubernetes reads the file. Compare each rule's ports and peers with the task."
  - "There are three mistakes: one port is the Service's, one dash splits a peer in two, and one rule has no ports."
  - Change port 80 to 8080, remove the dash before the last `podSelector`, and add `ports` with port 9090 to the second rule.
simplified:
  - The ports are `nc -lk` processes, which accept connections but do not speak HTTP.

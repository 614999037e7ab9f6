terms:
  - { term: readiness probe, chinese: 就绪探针 }
  - { term: endpoint, chinese: 端点 }
predictions:
  service:
    ask: A new connection through the Service
    options:
      answered: gets a response
      refused: is refused
      silent: times out
  pod-ip:
    ask: A new connection to the Pod's IP address
    options:
      answered: gets a response
      refused: is refused
      silent: times out
  open:
    ask: The connection that was already open
    options:
      goes-on: keeps working
      cut: is closed
      moved: is moved to another Pod
  restarts:
    ask: How many times has the container been restarted?
  endpoint:
    ask: The Pod's address in the EndpointSlice
    options:
      marked: "is listed with ready: false"
      removed: is no longer listed
      unchanged: "is listed with ready: true"
checks:
  service:
    title: A new connection through the Service
    proves: kube-proxy sends new connections only to ready endpoints.
  pod-ip:
    title: A new connection to the Pod's IP
    proves: Readiness does not filter traffic to the Pod's own address.
  open:
    title: The open connection
    proves: An endpoint is chosen once, when the connection opens.
  restarts:
    title: The restart count
    proves: A readiness probe does not restart containers.
  endpoint:
    title: The endpoint
    proves: An unready Pod stays in the EndpointSlice, marked as not ready.
messages:
  service/answered:
    expected: refused
    observed: "you predicted: a response"
    next: The Service's only endpoint is not ready, so it has no Pod to forward to. Check with `kubectl get endpointslices -o yaml`.
  service/silent:
    expected: refused
    observed: "you predicted: a timeout"
    next: When a Service has no ready endpoint, kube-proxy installs a rule that rejects connections, so the client fails immediately instead of waiting.
  pod-ip/refused:
    expected: a response
    observed: "you predicted: refused"
    next: Readiness changes only the Service's rules, and the application is still listening. Try connecting to the Pod's IP address.
  pod-ip/silent:
    expected: a response
    observed: "you predicted: a timeout"
    next: Readiness drops no packets. Consider whether traffic to the Pod's own address uses the Service's rules at all.
  open/cut:
    expected: it keeps working
    observed: "you predicted: it is closed"
    next: The Service's rules apply only when a connection opens, and readiness closes no sockets. Watch the first client's responses during the run.
  open/moved:
    expected: it keeps working
    observed: "you predicted: it is moved"
    next: A TCP connection belongs to the process that accepted it and cannot move to another Pod. Consider whether anything closes it.
  restarts/readiness-restarts:
    expected: "{expected}"
    observed: you predicted {answered}
    next: Only liveness and startup probes kill containers. Watch the RESTARTS column while the readiness probe fails.
  endpoint/removed:
    expected: "listed with ready: false"
    observed: "you predicted: no longer listed"
    next: The EndpointSlice lists unready Pods too, with their conditions. Run `kubectl get endpointslices -o yaml`.
  endpoint/unchanged:
    expected: "listed with ready: false"
    observed: "you predicted: listed with ready: true"
    next: The EndpointSlice controller copies the Pod's Ready condition. Run `kubectl get endpointslices -o yaml` after the probe fails.
story:
  opens: a client opens a connection through the Service
  closes: /tmp/closed is created, so the readiness probe starts to fail
  new-clients: new clients connect, one to the Service, one to the Pod's IP
hints:
  - The kubelet marks the Pod unready, and the Service's endpoints and rules follow. Does any of that touch the container, its address or an open connection?
  - The only change to the network is in the rules for new connections to the Service's address.
  - "The Service refuses new connections. The Pod's IP and the open connection still work. There are no restarts, and the endpoint is listed with ready: false."
simplified:
  - This lab models whole connections. The networking chapters follow individual packets.

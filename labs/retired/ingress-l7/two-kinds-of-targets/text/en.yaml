terms:
  - { term: reverse proxy, chinese: 反向代理 }
  - { term: target, chinese: 目标 }
steps:
  ways/nodes: An HTTP load balancer picks `worker-2`, but the Pod is on `worker-1`.
  ways/pods: Now the Ingress controller is the load balancer.
  forged: |-
    Proxies differ here, so try it and read `kubectl logs deployment/shop --tail=1`.

    `curl -I -H 'Host: shop.example' -H 'X-Forwarded-For: 10.0.0.1' http://203.0.113.10/`
predictions:
  ways:
    ask: How does the request reach the Pod in each setup?
    options:
      nodes: Nodes as targets
      pods: Pods as targets
      port: Which port does the load balancer connect to?
      node-port: a node port
      pod-port: the Pod's port
      connections: How many TCP connections lie between client and Pod?
      sender: Which source address does the Pod see?
      header: Whose address is last in X-Forwarded-For?
      visitor: the client
      node: a node
      proxy: the load balancer
  forged:
    ask: "A client sends the header `X-Forwarded-For: 10.0.0.1` to this cluster's controller. What does the Pod find in that header?"
    options:
      forged-only: Only 10.0.0.1
      both: 10.0.0.1, then the client's real address
      real-only: Only the client's real address
checks:
  port:
    title: The target port
    proves: A node port is needed only when the targets are nodes.
  connections:
    title: The number of connections
    proves: A proxy accepts one connection and opens another. NAT on a node does not add a third.
  sender:
    title: The source address
    proves: The Pod sees the proxy, or the node that masqueraded the proxy's packets.
  header:
    title: The X-Forwarded-For header
    proves: The client's address reaches the Pod in an HTTP header instead of the IP header.
  forged:
    title: A forged header
    proves: Only the entry that your own proxy appended can be trusted.
messages:
  port:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The load balancer connects to its target's address. Consider which port leads to the application on a node's address, and which on a Pod's.
  port/always:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: This controller connects to Pod addresses directly. It would keep working if you changed the Service to ClusterIP.
  connections:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Count a new connection only where a process accepts one and opens another. A node that rewrites packets does not.
  connections/one:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: To read the request, the load balancer must accept the client's connection itself. Consider how it then reaches the Pod.
  sender:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Find the last machine that opens a connection or masquerades packets on the way to the Pod.
  sender/visitor:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The client's connection ends at the load balancer. Read the first address in the Pod's log to see who is the source.
  header:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The load balancer appends the source of the connection that it accepted. Read the end of the Pod's log line.
  forged:
    expected: "{expected}"
    observed: you answered {answered}
    next: "Run `curl -H 'Host: shop.example' -H 'X-Forwarded-For: 10.0.0.1' http://203.0.113.10/`, then read the Pod's log."
  forged/forged-only:
    expected: "{expected}"
    observed: you answered {answered}
    next: The proxy also records the address that it saw. Send the header yourself and read the end of the Pod's log line.
  forged/real-only:
    expected: "{expected}"
    observed: you answered {answered}
    next: Some proxies replace the header, but this one appends to it. Send the header yourself and read the Pod's log.
hints:
  - Run both curl commands and compare the two lines in the Pod's log.
  - worker-2 masquerades the packets that it forwards. That changes the source address, but it is still the same connection.
  - "Nodes: node port, 2, a node, the client. Pods: the Pod's port, 2, the load balancer, the client. A forged entry stays in front of the real one."
simplified:
  - You play the cloud load balancer yourself. A real one also runs health checks against the nodes.

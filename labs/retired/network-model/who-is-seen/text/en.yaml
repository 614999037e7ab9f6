terms:
  - { term: NAT, chinese: 网络地址转换 }
  - { term: external traffic policy, chinese: 外部流量策略 }
predictions:
  visits:
    ask: Which source address does the server log?
    options:
      same-pod: 1. side to localhost
      other-pod: 2. guest to the Pod IP
      through-service: 3. guest to the cluster IP
      own-node: 4. worker-1 to the Pod IP
      cluster: 5. You to the load balancer
      local: 6. You to the load balancer, with Local
      seen: Address in the log
      loopback: 127.0.0.1
      shop: the IP of shop
      guest: the IP of guest
      node: an IP of a node
      outside: your own IP
checks:
  inside:
    title: Requests from Pods
    proves: Traffic within a Pod or between Pods keeps its source address.
  service:
    title: The request through the cluster IP
    proves: For a client Pod, a Service changes only the destination.
  node:
    title: The request from the node
    proves: A node reaches its own Pods directly, using one of its own addresses.
  outside:
    title: Requests from outside
    proves: The network model does not promise to preserve the address of an external client.
messages:
  inside:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Send the request, then read the first field of `kubectl logs shop -c web --tail=1`.
  inside/own-address:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Both containers share one network stack, and a connection to 127.0.0.1 also has 127.0.0.1 as its source.
  service:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run `kubectl exec guest -- curl -s 10.96.0.50`, then read the server's log.
  service/node:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The client's node replaces only the destination. The reply returns through that node anyway, so the source can stay.
  node:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run `ssh worker-1 curl -s POD-IP` and read the log. The node has an address of its own on the bridge.
  outside:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run `curl http://203.0.113.10/` under each policy, and compare the two log lines.
  outside/always:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: By default, the receiving node makes itself the source, so that the reply returns through it. Only the Local policy avoids that.
hints:
  - For each request, ask whether anything on its path rewrites the source address.
  - A Service always changes the destination. Here, it changes the source only for external traffic under the default policy.
  - In order, the log shows 127.0.0.1, guest, guest, a node, a node, and your own address.
simplified:
  - Some cloud load balancers act as proxies and replace the client's address with their own.

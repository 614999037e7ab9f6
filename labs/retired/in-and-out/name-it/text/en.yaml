terms:
  - { term: DNS record, chinese: DNS 记录 }
  - { term: ClusterIP, chinese: 集群 IP }
  - { term: LoadBalancer, chinese: 负载均衡器 }
predictions:
  names:
    ask: What does each name resolve to, and does it work from home?
    options:
      pay: pay.example (ClusterIP)
      play: play.example (NodePort)
      shop: shop.example (LoadBalancer)
      record: What is in the public DNS?
      none: nothing
      cluster-ip: the ClusterIP
      node: a node’s private address
      public: a public address
      opens: Reachable from home?
checks:
  record:
    title: The DNS records
    proves: ExternalDNS publishes the address that a Service has, even if it is private.
  opens:
    title: Reachability from home
    proves: A DNS record provides an address, but not a route to it.
  pay:
    title: Customers reach pay
    proves: A public name is useful only when it points to a reachable address.
  shop:
    title: Customers still reach shop at shop.example
    proves: The working Service is intact.
  play:
    title: play still responds on node port 30080
    proves: Clients on the nodes' network can still use the node port.
messages:
  record:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Query the public DNS server with `kubectl exec client -- nslookup pay.example 198.51.100.53`, and compare the result with the Service's and nodes' addresses.
  opens:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Your terminal is outside the cluster's network in this lab. Test the name with `curl -m 2`.
  opens/a-name-is-a-door:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The name resolves, but that does not give you a route. Check whether its address is in a private block such as 10.0.0.0/8 or 192.168.0.0/16.
  pay:
    expected: the page of pay, at http://pay.example
    observed: no response, and the name resolves to {found}
    next: Find that address in `kubectl get services`, and compare `pay` with `shop`, which works from home.
  pay/other:
    expected: the page of pay
    observed: the page of {found}
    next: The name now leads to a different application. Restore the original names and selectors, and give `pay` its own public address.
  play:
    expected: play on port 30080 of the nodes
    observed: no response from play
    next: "This worked before your change. Restore `nodePort: 30080` and the selector of `play`."
  shop:
    expected: the page of shop, at http://shop.example
    observed: no response, and the name resolves to {found}
    next: This worked before your change. Restore the type, annotation and selector of the Service `shop`.
  shop/other:
    expected: the page of shop
    observed: the page of {found}
    next: The name now leads to a different application. Restore the original names and selectors.
hints:
  - Look up each name, then decide whether its address is public or private.
  - ClusterIPs exist only in the nodes' rules, and 192.168.64.x only in the cloud's network. Compare `pay` with `shop`, which works.
  - "The rows are: the ClusterIP and no; a node's private address and no; a public address and yes. Change `pay` to `type: LoadBalancer`."
simplified:
  - ExternalDNS publishes ClusterIPs only with `--publish-internal-services`, which is set here.
  - Records change immediately. Real resolvers cache the old record until its TTL expires.

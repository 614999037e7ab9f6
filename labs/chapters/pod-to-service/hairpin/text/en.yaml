terms:
  - { term: hairpin, chinese: 发夹 }
  - { term: masquerade, chinese: 地址伪装 }
  - { term: martian packet, chinese: 火星包 }
steps:
  returns/with: "`shop` is the only Pod behind the Service 10.96.0.50, and sometimes calls that Service itself. DNAT then sends the packet back to it."
  repaired: |-
    To keep real addresses in the logs, a colleague has changed the `nat` table of `worker-1`, and now that call hangs. Find out why, and repair it over `ssh`.

    `kubectl exec shop -- curl -sS -m 2 10.96.0.50`
  returns/without, others: The colleague's rule exempted all traffic between Pods from masquerading.
predictions:
  returns:
    ask: The packet returns to shop. What is its source, and what is the result?
    options:
      with: With only kube-proxy's rules
      without: With the colleague's rule first
      source: Source
      end: Result
      shop: the Pod itself
      service: the Service
      bridge: the node
      answered: a response
      dropped: a timeout
      refused: connection refused
  others:
    ask: With the colleague's rule in place, what does another Pod get from the Service?
    options:
      answered: A response
      dropped: A timeout
checks:
  returns:
    title: Prediction for shop
    proves: Linux drops an incoming packet that has the host's own address as its source.
  others:
    title: Prediction for other Pods
    proves: Masquerading is needed only when the client is also the selected endpoint.
  repaired:
    title: shop reaches its own Service
    proves: Rules are evaluated in order, and the packet now reaches the masquerade rule.
  neighbour:
    title: client still reaches the Service, and shop sees the real address of every other Pod
    proves: The repair left kube-proxy's rules intact.
messages:
  neighbour/masqueraded:
    expected: shop to see the real addresses of other Pods
    happened: "`shop` no longer sees the real addresses of other Pods."
    next: Only the connection from a Pod to itself needs masquerading, and kube-proxy has a rule for that. Delete your own rule.
  repaired/replaced:
    expected: the repair to work for a new shop Pod too
    happened: The call works, but would fail for a Pod that replaces `shop`.
    next: A rule for one address stops working when the Pod is replaced. Let the packet reach kube-proxy's own masquerade rule.
  returns:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Make the call, then run `ssh worker-1 conntrack -L -d 10.96.0.50`. The second `dst` is the source address that shop sees.
  returns/easy:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: Without masquerading, the source and destination are the same address, so the Pod's kernel drops the packet as a martian.
  returns/service-speaks:
    expected: all {total} right
    observed: "{right} right; {answered} for {row}"
    next: The cluster IP is never the source of a request. The source is either unchanged or masqueraded.
  others/dropped:
    expected: "{expected}"
    observed: you answered {answered}
    next: For another Pod, source and destination differ, so no masquerading is needed. Try `kubectl exec client -- curl 10.96.0.50`.
  repaired:
    expected: a response to shop from its own Service
    observed: a timeout, with the colleague's rule still in place
    happened: "`shop` gets no response from its own Service."
    next: Run `ssh worker-1 iptables -t nat -S POSTROUTING`. Which rule does the packet match first, and which does it then never reach?
  repaired/other:
    expected: a response to shop from its own Service
    observed: a timeout, although the colleague's rule is gone
    happened: The colleague's rule is gone, but the call still fails.
    next: Run `ssh worker-1 iptables -t nat -S POSTROUTING`. Does the packet reach KUBE-POSTROUTING, and is that chain as it was?
  neighbour:
    expected: a response to client from the Service
    observed: no response
    happened: "`client` no longer reaches the Service."
    next: Start over and delete only the colleague's rule.
phrases:
  new-pod-fails: the new Pod gets no response
  fails-as-endpoint: "{flow} fails if that Pod is the endpoint"
hints:
  - Write down the packet's source and destination after DNAT.
  - ACCEPT ends the chain, so later rules do not run. List POSTROUTING in the nat table of worker-1.
  - Run `ssh worker-1 iptables -t nat -D POSTROUTING 1`.

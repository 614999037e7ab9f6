terms:
  - { term: stale rules, chinese: 过时规则 }
  - { term: node selector, chinese: 节点选择器 }
steps:
  repaired, neighbour: |-
    Since a cleanup, some connections from `worker-1` to the Service `shop` (10.96.0.80) fail, but none from `worker-2`. Find out why the nodes disagree, and remove the cause.

    `kubectl get pods -n kube-system -o wide`
  fails: Before your repair, kube-proxy ran on `worker-2`, but had stopped on `worker-1`. Two of the four Pods of `shop` were then replaced.
  still: Apart from kube-proxy, everything on `worker-1` is healthy.
predictions:
  fails:
    ask: What percentage of new connections to the Service fail?
    options:
      share: fail
  still:
    ask: What works from worker-1 while it has no kube-proxy?
    options:
      pod-address: Connecting to a running Pod's own IP address
      new-service: Connecting to a newly created Service
      works: works
checks:
  fails:
    title: Share of failed connections
    proves: The old rules remain in the kernel, and half of them lead to deleted Pods.
  still:
    title: What works without kube-proxy
    proves: kube-proxy is needed for changes to Services, not for routing between Pods.
  repaired:
    title: Connections from worker-1 succeed
    proves: When kube-proxy starts, it rebuilds the rules from the current Services.
  neighbour:
    title: Connections from worker-2 still succeed, also to a new Service
    proves: Each node has its own rules.
messages:
  neighbour/stale:
    expected: worker-2 to reach a newly created Service
    happened: "`worker-2` could not reach a newly created Service."
    next: It could before your change. What does `kubectl get pods -A -o wide` show on that node now?
  repaired/stale:
    expected: worker-1 to reach a newly created Service
    happened: "`worker-1` reached `shop`, but not a newly created Service."
    next: How does this node learn about a new Service? Compare it with the other node.
  fails:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Which of the four addresses in this node's rules still belonged to a Pod?
  fails/all:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The kernel keeps the rules when kube-proxy stops. How many of their targets still existed?
  fails/none:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The rules remain, but they were not updated when the Pods were replaced. Check which addresses they lead to.
  still:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Consider whether this connection needs a rule that kube-proxy has not written yet.
  still/carried:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The network plugin provides the routes between Pods. kube-proxy handles only Service addresses.
  still/known:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A new Service needs new rules, and nothing on this node is writing them.
  repaired:
    expected: every connection from worker-1 succeeds
    observed: "{found} of 12 failed"
    happened: "{found} of 12 connections from `worker-1` failed."
    next: What turns a Service's address into a Pod's on each node? Compare the two nodes.
  repaired/all:
    expected: every connection from worker-1 succeeds
    observed: all 12 failed
    happened: All 12 connections from `worker-1` failed.
    next: Compare how the two nodes handle the Service's address.
  neighbour:
    expected: worker-2 works as before
    observed: connections from worker-2 fail
    happened: Connections from `worker-2` to `shop` now fail.
    next: They worked before your change. What does `kubectl get pods -A -o wide` show on that node now?
facts:
  proxy: kube-proxy runs on `worker-2`, but not on `worker-1`.
  selector: kube-proxy runs only on nodes with the label `proxy=on`.
hints:
  - A DaemonSet creates a Pod only on nodes that match its node selector.
  - Compare NODE SELECTOR in `kubectl get daemonset -n kube-system` with `kubectl get nodes --show-labels`.
  - Run `kubectl label node worker-1 proxy=on`.
simplified:
  - A connection to an unused address fails immediately here. On a real network it can take several seconds.

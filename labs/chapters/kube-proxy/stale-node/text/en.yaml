terms:
  - { term: stale rules, chinese: 过期规则 }
  - { term: node selector, chinese: 节点选择器 }
steps:
  fails: kube-proxy stopped on `worker-1`, but still runs on `worker-2`. Since then, two of the four Pods of the Service `shop` have been replaced.
  still: Apart from kube-proxy, everything on `worker-1` is healthy.
  repaired, neighbour: |-
    Since a cleanup, some connections from `worker-1` to the Service `shop` (10.96.0.80) fail. Make every connection from both nodes succeed, even after Pods and Services change again.

    `kubectl get pods -n kube-system -o wide`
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
    next: Nothing keeps this node's rules up to date. kube-proxy must keep running there, so compare the node's labels with the DaemonSet's node selector.
  repaired/stale:
    expected: worker-1 to reach a newly created Service
    happened: "`worker-1` reached `shop`, but not a newly created Service."
    next: Nothing keeps this node's rules up to date. kube-proxy must keep running there, so compare the node's labels with the DaemonSet's node selector.
  fails:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Compare the DNAT targets in `iptables-save` on this node with the addresses in `kubectl get pods -o wide`.
  fails/all:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The kernel keeps the rules when kube-proxy stops. Run `ssh worker-1 iptables-save` and count the targets that still exist.
  fails/none:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The rules remain, but they were not updated when the Pods were replaced. Check which addresses they lead to.
  still:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Consider whether this connection needs a rule that kube-proxy has not written yet. You can test it with `ssh worker-1 curl ADDRESS`.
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
    next: The rules on worker-1 are still stale. Read `kubectl get daemonset -n kube-system`. Why does that node get no Pod?
  repaired/all:
    expected: every connection from worker-1 succeeds
    observed: all 12 failed
    happened: All 12 connections from `worker-1` failed.
    next: None of the Pods in the old rules exists anymore. Replacing Pods makes this worse, so restore kube-proxy on the node instead.
  neighbour:
    expected: worker-2 works as before
    observed: connections from worker-2 fail
    happened: Connections from `worker-2` to `shop` now fail.
    next: worker-2 needs its own kube-proxy too. Check `kubectl get nodes --show-labels` against the DaemonSet's selector.
hints:
  - A DaemonSet creates a Pod only on nodes that match its node selector.
  - Compare NODE SELECTOR in `kubectl get daemonset -n kube-system` with `kubectl get nodes --show-labels`.
  - Run `kubectl label node worker-1 proxy=on`.
simplified:
  - A connection to an unused address fails immediately here. On a real network it can take several seconds.

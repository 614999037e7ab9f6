terms:
  - { term: chain, chinese: 链 }
  - { term: hook, chinese: 钩子 }
steps:
  blocked: |-
    `crawler` overloads the Service `search` (10.96.0.81), and a colleague's rule against it vanished from `KUBE-SERVICES`. Block it with an iptables rule on `worker-1` that lasts; it still needs `status` (10.96.0.82), which leads to the same Pod.

    `kubectl exec crawler -- curl -sS -m 2 10.96.0.81`
checks:
  blocked:
    title: crawler cannot connect to search, even after a sync
    proves: kube-proxy rewrites its own chains, and leaves other rules alone.
  open:
    title: Every other Pod can still use search, and crawler can still use every other Service
    proves: After DNAT, a packet's destination no longer shows which Service it is for.
messages:
  blocked:
    expected: "`crawler` to stay blocked after a sync and a new endpoint"
    happened: After a sync and a new endpoint, `crawler` reaches `search`.
    next: After `sleep 40`, look for your rule in `ssh worker-1 iptables-save`. If it is there, does the packet reach it, and with which addresses?
  open/clients:
    expected: the other Pods to reach `search`
    happened: Other Pods are now cut off from `search`.
    next: Read your rule in `ssh worker-1 iptables-save`, and check which sources it matches.
  open/services:
    expected: "`crawler` to reach the other Services"
    happened: "`crawler` is now cut off from other Services."
    next: Which destination does your rule match? After DNAT, packets for both Services have the same one.
phrases:
  reaches: "{flow} reaches an endpoint at {address}"
hints:
  - "Two things can go wrong: kube-proxy may remove your rule, or the packet may no longer carry the cluster IP when it meets the rule."
  - The `raw` table has a `PREROUTING` chain, which runs before DNAT and does not belong to kube-proxy.
  - Run `ssh worker-1 iptables -t raw -A PREROUTING -s ADDRESS -d 10.96.0.81 -j DROP` with the address of `crawler`.
simplified:
  - kube-proxy restores its chains within 30 seconds here. On a quiet real cluster, that can take up to an hour.

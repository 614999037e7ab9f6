terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: chain, chinese: 链 }
steps:
  responds: On `worker-1`, connections to 10.200.0.20:80 enter the `nat` chain `SHOP`. Over `ssh`, send 50% to the Pod `large`, 30% to `medium` and the rest to `small`, all on port 9376.
  shares: Every connection succeeds. Now give `large` 50%, `medium` 30% and `small` 20%, to within one point; `iptables -t nat -F SHOP` empties the chain for another try.
checks:
  responds:
    title: Every connection reaches one of the three Pods
    proves: The last rule must take whatever the earlier rules have left.
  shares:
    title: The shares are 50%, 30% and 20%
    proves: A rule's probability applies only to the connections that reach it.
messages:
  responds:
    expected: every connection to succeed, and all three Pods to get some
    happened: "The three Pods do not share all connections: {found}."
    next: Compare your rules with `kubectl get pods -o wide`. What happens to a connection that no rule takes?
  shares:
    expected: 50% for large, 30% for medium and 20% for small
    happened: Your rules work out to {found}.
    next: Work through 100 connections. Divide the number that a Pod should get by the number that the earlier rules have left.
phrases:
  failed: a connection that failed
  no-rule: connections that match no rule of SHOP
  silent: no response from {name}
  can-fail: "{flow} can fail"
  never: "{flow} never goes to {endpoint}"
  share: "{percent}% for {name}"
hints:
  - You need three DNAT rules. Of 100 connections, how many reach the second rule, and how many of those should it take?
  - If the first rule takes 50 of 100, the second has to take 30 of the remaining 50. The third needs no `statistic` match.
  - For `large`, run `ssh worker-1 iptables -t nat -A SHOP -p tcp -m statistic --mode random --probability 0.5 -j DNAT --to-destination ADDRESS:9376`. Use 0.6 for `medium`, and omit the match for `small`.

terms:
  - { term: destination NAT, chinese: 目标地址转换 }
  - { term: chain, chinese: 链 }
steps:
  responds, shares: |-
    Three Pods of different sizes share 10.200.0.20:80, and listen on port 9376. Fill the `nat` chain `SHOP` on `worker-1`, so that `large` gets 50% of the connections, `medium` 30% and `small` 20%.

    `kubectl get pods -o wide`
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
    happened: A test of the chain found {found}.
    next: Does every connection match a rule, and does each rule lead to a Pod's address and port? `iptables -t nat -F SHOP` empties the chain for another try.
  shares:
    expected: 50% for large, 30% for medium and 20% for small
    happened: Your rules work out to {found}.
    next: Of 100 connections, divide a Pod's share by what the earlier rules have left. `iptables -t nat -F SHOP` empties the chain for another try.
phrases:
  failed: a connection that failed
  no-rule: connections that match no rule of SHOP
  silent: no response from {name}
  can-fail: "{flow} can fail"
  never: "{flow} never goes to {endpoint}"
  share: "{percent}% for {name}"
milestones:
  rule:
    gained: The chain now has a rule for `{name}`.
hints:
  - You need three DNAT rules. Of 100 connections, how many reach the second rule, and how many of those should it take?
  - If the first rule takes 50 of 100, the second has to take 30 of the remaining 50. The third needs no `statistic` match.
  - For `large`, run `ssh worker-1 iptables -t nat -A SHOP -p tcp -m statistic --mode random --probability 0.5 -j DNAT --to-destination ADDRESS:9376`. Use 0.6 for `medium`, and omit the match for `small`.

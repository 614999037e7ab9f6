terms:
  - { term: ENI, chinese: 弹性网络接口 }
  - { term: route, chinese: 路由 }
  - { term: source NAT, chinese: 源地址转换 }
steps:
  reach: |-
    Since a cleanup on `worker-1`, its newest Pod, `reports`, cannot ping `db`, although its neighbors can. Find out over `ssh` what they have that it lacks, and restore that.

    `kubectl exec reports -- ping -c 1 $(kubectl get pod db -o jsonpath='{.status.podIP}')`
checks:
  reach:
    title: reports reaches db with its own address
    proves: The VPC accepts a packet only from the ENI that has its source address.
  rest:
    title: The other Pods keep working, and reports still reaches 198.51.100.7 outside the VPC
    proves: Traffic that leaves the VPC gets the address of eth0, so it must also leave through eth0.
messages:
  reach:
    expected: a reply from db
    happened: "`reports` gets no reply from `db`."
    next: Compare how `worker-1` routes the packets of `reports` and of its other Pods. Three ENIs each give out three Pod addresses, in order.
  reach/nat:
    expected: db to see the address of reports
    happened: "`db` replies, but an address is rewritten on the way."
    next: Remove the masquerading rule, and select the right ENI with `ip rule` instead.
  reach/vpc:
    expected: reports to reach every address of the VPC with its own address
    happened: "`reports` reaches `db`, but not the whole VPC: {found}."
    next: Compare your rule with the other Pods' rules in `ip rule`, which match every destination.
  reach/local:
    expected: reports to reach the Pods of its own node
    happened: "`reports` cannot ping a Pod on its own node."
    next: Run `ip rule` on `worker-1`. The rules are tried from the top, so compare the priority of yours with those of the other Pods.
  rest:
    expected: the other Pods to reach the VPC and the outside server as before
    happened: "Another Pod's traffic no longer flows as before: {found}."
    next: Their addresses belong to other ENIs. Limit your rule to the address of `reports`.
  rest/outside:
    expected: reports to reach the outside server with the node's address
    happened: "`reports` no longer reaches 198.51.100.7, outside the VPC, with the node's address."
    next: Such packets must use the main table. In `ip rule`, none of your rules may come before the one with `fwmark`.
phrases:
  cannot-deliver: "{node} cannot deliver {packet}"
facts:
  rule: Rules send some Pods' packets to table 2, but none leads to the table of the third ENI.
hints:
  - Run `ip rule` on `worker-1`. Some Pods have a rule with the priority 1536. What does it do, and why do others need none?
  - Each ENI of a `t3.small` has three addresses for Pods. Three Pods use `eth0` and three use table 2, so `reports` is on the remaining ENI. Try `ip route show table 3`.
  - On `worker-1`, run `ip rule add from ADDRESS lookup 3 pref 1536`, with the address of `reports`.

terms:
  - { term: DNS, chinese: 域名系统 }
  - { term: route, chinese: 路由 }
  - { term: NetworkPolicy, chinese: 网络策略 }
  - { term: connection tracking, chinese: 连接跟踪 }
checks:
  name:
    title: Pods on worker-1 resolve the Service's name
    proves: A DNS query is a packet, which a firewall can drop like any other.
  pod:
    title: Pods on worker-1 reach the server's own address
    proves: A connection needs a policy that admits it and a route in each direction.
  service:
    title: The Service works from both nodes, for web Pods only
    proves: A Service adds a port mapping and connection tracking to a working Pod network.
  tracker:
    title: The Pods of worker-1 still cannot reach 198.51.100.7, which is blocked on purpose
    proves: Removing one wrong rule is safer than emptying a chain.
messages:
  name:
    expected: the name `orders` to resolve to 10.96.0.44 on `worker-1`
    next: Run `nslookup orders` in `web-1`, and follow the query in the Network view (under ⋯). How far does it get?
  pod:
    expected: a web Pod on `worker-1` to reach the server's Pod IP
    next: Call the server's Pod IP from `web-1`, and follow the request and its reply in the Network view (under ⋯). Which one is lost, and where?
  pod/range:
    expected: "`worker-2` to route the whole Pod CIDR of `worker-1` to that node"
    next: A later Pod can get any address of that Pod CIDR. Run `ssh worker-2 ip route get 10.244.0.200`, and check the next hop.
  service:
    expected: a web Pod on `worker-1` to reach the cluster IP
    next: Call the server's Pod IP, then the cluster IP. If only the second fails, compare its DNAT destination in the Network view (under ⋯) with the one that worked.
  service/same-node:
    expected: a web Pod on `worker-2` to reach the cluster IP
    next: Call from `web-2`, then read the entry in `ssh worker-2 conntrack -L`. Client and server share a bridge, so does conntrack see the reply?
  service/source:
    expected: a call by name to arrive with the client's own address
    next: Remove the NAT rule that you added, and repair the fault that it hides.
  service/only-web:
    expected: "only Pods labeled `app: web` to be admitted"
    next: Run `kubectl describe networkpolicy orders`, and check which Pods each `From` admits.
  tracker:
    expected: 198.51.100.7 to stay unreachable from `worker-1`
    next: Restore the rule with `iptables -A FORWARD -d 198.51.100.7 -j DROP`, and remove only the rule that is wrong. An `ACCEPT` rule before the block also lets traffic through.
phrases:
  leaves: web-1 can send it packets over {protocol}
  other-route: another route for {ip}
hints:
  - "Work through the checklist from `web-1`: the name, the server's Pod IP, then the cluster IP. Test `web-2` last, and follow each failure in the Network view (under ⋯)."
  - Look at `iptables -S FORWARD` on `worker-1`, the policy's labels, `ip route` on `worker-2`, the Service's `targetPort`, and the bridge setting of `worker-2`.
  - Delete the rule that drops UDP. Change `website` to `web` in the policy, and `targetPort` to 80. On `worker-2`, run `ip route replace 10.244.0.0/24 via 192.168.64.3` and `sysctl -w net.bridge.bridge-nf-call-iptables=1`.

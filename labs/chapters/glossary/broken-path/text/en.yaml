terms:
  - { term: DNS, chinese: 域名系统 }
  - { term: route, chinese: 路由 }
  - { term: NetworkPolicy, chinese: 网络策略 }
  - { term: connection tracking, chinese: 连接跟踪 }
steps:
  name: |-
    A night of maintenance has left five faults between the web Pods and the Service `orders`. Begin with the name, which `web-1` cannot even resolve; you can `ssh` to the nodes.

    `kubectl exec web-1 -- curl -m 2 orders`
  pod: |-
    The name resolves. Leave the Service aside for now, and get `web-1` through to port 80 of the Pod `orders`, at its own IP address.

    `kubectl get pods -o wide`
  service: |-
    The Pod network works, which leaves the Service. Get both `web-1` and `web-2` a response from `orders`.

    `kubectl exec web-2 -- curl -m 2 orders`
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
    happened: A Pod on `worker-1` could not resolve `orders` to 10.96.0.44.
    next: Try `nslookup orders` in `web-1` and `web-2`. What does a query pass on its way out of each node?
  pod:
    expected: a web Pod on `worker-1` to reach the server's Pod IP
    happened: A web Pod on `worker-1` could not connect to the Pod `orders`.
    next: Call its IP address from `web-1`. Is the request admitted, and can the reply get back?
  pod/range:
    expected: "`worker-2` to route the whole Pod CIDR of `worker-1` to that node"
    happened: "`worker-2` routes only part of `worker-1`'s Pod CIDR to that node."
    next: A later Pod can get any address of that Pod CIDR. Run `ssh worker-2 ip route get 10.244.0.200`, and check the next hop.
  service:
    expected: a web Pod on `worker-1` to reach the cluster IP
    happened: A web Pod on `worker-1` could not connect to 10.96.0.44:80.
    next: Compare the endpoint in `kubectl describe service orders` with the direct call that works. A policy also drops calls to a port that it does not list.
  service/same-node:
    expected: a web Pod on `worker-2` to reach the cluster IP
    happened: The Service works from `worker-1`, but not from `worker-2`.
    next: Call from `web-2`, then read the entry in `ssh worker-2 conntrack -L`. How does this path differ?
  service/source:
    expected: a call by name to arrive with the client's own address
    happened: A call to `orders` did not arrive with the client's own address.
    next: Remove the NAT rule that you added, and repair the fault that it hides.
  service/only-web:
    expected: "only Pods labeled `app: web` to be admitted"
    happened: "A Pod without the label `app: web` could reach `orders`."
    next: Run `kubectl describe networkpolicy orders`, and check which Pods each `From` admits.
  tracker:
    expected: 198.51.100.7 to stay unreachable from `worker-1`
    happened: Pods on `worker-1` can now send to 198.51.100.7, which was blocked on purpose.
    next: Undo that command, or start over, and remove only the rule that is wrong.
  service/no-policy:
    expected: "only Pods labeled `app: web` to be admitted"
    observed: no NetworkPolicy
    happened: Without a NetworkPolicy, `orders` admits every Pod.
    next: "Undo that command, or create a policy that admits only Pods labeled `app: web`."
phrases:
  leaves: web-1 can send it packets over {protocol}
  other-route: another route for {ip}
facts:
  udp: "`worker-1` drops every UDP packet that it should forward."
  policy: The NetworkPolicy of `orders` admits Pods labeled `app=website`.
  route: "`worker-2` routes the Pods of `worker-1` through 192.168.64.30, which is no node's address."
  port: The Service `orders` forwards to port 8080.
  bridge: On `worker-2`, `net.bridge.bridge-nf-call-iptables` is 0, so packets that cross the bridge bypass iptables.
milestones:
  route:
    gained: Replies from `worker-2` now find `worker-1`.
  policy:
    gained: The policy now names the web Pods' label.
hints:
  - "Work through the checklist from `web-1`: the name, the server's Pod IP, then the cluster IP. Test `web-2` last, and follow each failure in the Network view (under ⋯)."
  - Look at `iptables -S FORWARD` on `worker-1`, the policy's labels, `ip route` on `worker-2`, the Service's `targetPort`, and the bridge setting of `worker-2`.
  - Delete the rule that drops UDP. Change `website` to `web` in the policy, and `targetPort` to 80. On `worker-2`, run `ip route replace 10.244.0.0/24 via 192.168.64.3` and `sysctl -w net.bridge.bridge-nf-call-iptables=1`.

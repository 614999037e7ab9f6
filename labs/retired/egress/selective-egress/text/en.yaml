terms:
  - { term: NetworkPolicy, chinese: 网络策略 }
  - { term: egress, chinese: 出口流量 }
checks:
  partner:
    title: app reaches the partner on port 443 only
    proves: One rule combines an ipBlock with a port.
  names:
    title: app resolves names but cannot reach web
    proves: DNS queries are egress traffic and need their own rule.
  others:
    title: app cannot reach other servers
    proves: Once an egress policy selects a Pod, only the listed connections are allowed.
  neighbour:
    title: Other Pods are not restricted, and can still connect to app
    proves: A policy applies only to the Pods that it selects.
messages:
  neighbour/ingress:
    expected: other Pods to be able to connect to app
    next: Without `policyTypes`, a policy isolates its Pods for ingress too. List only `Egress` there.
  neighbour/any:
    expected: other Pods to be unaffected
    next: "Select only the label `app: app` in `podSelector`."
  partner/range:
    expected: every server in 203.0.113.0/28 to be reachable
    next: Compare each `CIDR` in `kubectl describe networkpolicy` with the partner's range.
  too-wide:
    expected: only the partner on TCP port 443, and DNS in kube-system on port 53
    next: One rule allows too much. Give each rule both a peer and its exact ports.
  others/dns:
    expected: port 53 is reachable only in kube-system
    observed: app reached port 53 of the outside server 203.0.113.20
    next: Run `kubectl describe networkpolicy`, and read which destinations the rule for port 53 allows.
  names/system:
    expected: only port 53 is reachable in kube-system
    observed: app reached a new Pod in kube-system on port 80
    next: Run `kubectl describe networkpolicy`, and read which ports the rule for kube-system allows.
  partner:
    expected: 203.0.113.3 and 203.0.113.14 respond on port 443
    observed: at least one does not
    next: Run `kubectl describe networkpolicy`, and look for one rule that covers both this address and port 443.
  names:
    expected: app resolves web.default.svc.cluster.local
    observed: no name server could be reached
    next: Run the `nslookup` from the task, and find in the Network view (under ⋯) where the query goes and what drops it.
  others:
    expected: 203.0.113.20 is unreachable
    observed: it responds
    next: This address is outside the partner's range, so a rule is too broad. Check each rule's `to` and the prefix length.
  open:
    expected: app reaches only DNS and the partner
    observed: it reaches everything
    next: Run `kubectl describe networkpolicy`, and read `Policy Types` and the Pod selector. Is `app` isolated for egress?
  names/inside:
    expected: the Pod web is unreachable
    observed: it responds
    next: Run `kubectl describe networkpolicy`, and find the rule that matches the Pod `web`.
  partner/port:
    expected: 203.0.113.3 responds on port 443 only
    observed: port 80 responds too
    next: Run `kubectl describe networkpolicy`, and read which ports the rule with the `ipBlock` allows.
  neighbour:
    expected: the Pod web can still call 203.0.113.20
    observed: it cannot
    next: The policy selects more Pods than `app`. Check its `podSelector`.
story:
  PacketDropped: a packet from {from} to {to} is dropped, because of {policies}
hints:
  - You need two rules under `egress`, one for DNS and one for the partner. Each has `to` and `ports`.
  - "Set `policyTypes: [Egress]`. For DNS, select the namespace kube-system and allow port 53 for UDP and TCP."
  - "The partner's rule has `to: [{ ipBlock: { cidr: 203.0.113.0/28 } }]` and `ports: [{ port: 443 }]`."
simplified:
  - A simulated network plugin enforces the policy, as Calico or Cilium would on a real cluster.

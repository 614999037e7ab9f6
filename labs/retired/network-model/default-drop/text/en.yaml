terms:
  - { term: network model, chinese: 网络模型 }
  - { term: chain, chinese: 链 }
checks:
  pods:
    title: Every Pod reaches every other Pod, with its own address
    proves: A packet between Pods passes FORWARD on the source node and again on the destination node.
  closed:
    title: The nodes forward no other new connection, such as from a Pod to an outside server, or from a node to the other's Pods
    proves: The model requires only connections between Pods, and from a node to its own Pods.
messages:
  pods:
    expected: "`client` to reach `web`"
    next: The packet passes the `FORWARD` chain of both nodes. Follow it in the Network view (under ⋯) to see which node drops it.
  pods/all:
    expected: all traffic between any two Pods to pass
    next: One connection works, but not all of them. Run `iptables -S FORWARD` on both nodes, and check which directions, addresses and protocols your rules leave out.
  pods/source:
    expected: "`web` to see the address of `client`"
    next: The model forbids NAT between Pods. Remove the rule that you added to the `nat` table.
  closed/out:
    expected: Pods to have no access to outside servers
    next: Run `kubectl exec client -- curl -m 2 198.51.100.7`, and find in the Network view (under ⋯) what lets it through.
  closed/in:
    expected: only Pods to be accepted as sources
    next: Call `web` from `worker-1` itself, and check in `iptables -S FORWARD` on `worker-2` which sources your rule matches.
phrases:
  no-reply: a ping between Pods gets no reply
hints:
  - "`iptables -S FORWARD` shows the default action in its first line. Both nodes forward the packet, so both need a rule."
  - One rule can have both `-s` and `-d`, and it matches only if both conditions hold.
  - On each node, run `iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT`.

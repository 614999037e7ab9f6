level:
  comments:
    order: The first match decides. -A appends, -I prepends.
  cue: Press Enter to call payments, and to capture what leaves worker-1.
  learned: "**SNAT.** The node masquerades packets that leave the cluster: it becomes their source, and conntrack restores the replies. Pod-to-Pod traffic is exempt, and keeps its source. The shop can take payments now, but why is every visitor refused?"
terms:
  - { term: source NAT, chinese: 源地址转换 }
  - { term: masquerade, chinese: 地址伪装 }
checks:
  out:
    title: payments replies, as would any outside server
    proves: The internet has no route to a Pod's address.
  within:
    title: Pods see each other's own addresses
    proves: An exception works only before the masquerade rule.
facts:
  source: tcpdump shows the request leave `worker-1` with the Pod's address as its source. In `POSTROUTING`, the target `MASQUERADE` would replace that source, and `RETURN` would exempt a packet.
messages:
  out:
    expected: a response from payments
    observed: none
    happened: The request of `shop` gets no response from `payments`.
    next: Take back every change that is not a rule in `POSTROUTING`.
  dropped:
    expected: a response from payments
    observed: a timeout
    happened: The request leaves `worker-1`, and the router drops it.
    next: Which source leaves the node, and which could the router accept?
  wrong-node:
    expected: a response from payments
    observed: a timeout
    happened: Your rule is on `worker-2`, which this request never passes.
    next: Which node does it leave from?
  wrong-chain:
    expected: a response from payments
    observed: a refused rule
    happened: The kernel refuses MASQUERADE there, because the new source depends on the interface that routing selects.
    next: Which chain comes after routing?
  exempt:
    expected: a response from payments
    observed: a timeout
    happened: The request for `payments` does not match your masquerade rule, or meets an exception first.
    next: "`-s` matches the source, and `-d` the destination. `-D` deletes a rule."
  wrong-source:
    expected: a response from payments
    observed: a timeout
    happened: Your rule gives the request a source that is not the node's address, and no reply comes back.
    next: Delete it with `-D`. Which target takes the address of the outgoing interface?
  within:
    expected: the address of shop at stock
    observed: another address
    happened: Your rule masquerades the traffic between Pods, so `stock` no longer sees `shop` as its client.
    next: The target `RETURN` skips the rest of a chain. Which destinations need that?
  no-stock:
    expected: the address of shop at stock
    observed: no response
    happened: "`shop` no longer gets a response from the Pod `stock`."
    next: Take back the change that keeps the Pods apart.
  misplaced:
    expected: the address of shop at stock
    observed: another address
    happened: Your exception is not in `POSTROUTING` of `worker-1`, so the request for `stock` is still masqueraded.
    next: "`RETURN` skips only the rest of its own chain."
  on-arrival:
    expected: the address of shop at stock
    observed: the node's address
    happened: Your rule on `worker-2` masquerades the request for `stock` as it arrives.
    next: Delete it with `-D`. Which node does the request for `payments` leave from?
  too-late:
    expected: the address of shop at stock
    observed: the node's address
    happened: The first matching rule decides, and your exception comes after the masquerade rule.
    next: "`-A` appends a rule, whereas `-I` inserts it at the top."
  too-narrow:
    expected: the address of shop at stock
    observed: the node's address
    happened: The exception comes first, but does not match the request for `stock`, which is still masqueraded.
    next: Which range has the Pods of every node?
  only-payments:
    expected: every packet for the internet masqueraded
    observed: "{found}"
    happened: "`payments` replies, but your rule misses other packets that leave the cluster."
    next: It should cover every Pod, protocol and outside address.
  only-stock:
    expected: Pods to see each other's own addresses
    observed: "{found}"
    happened: "`stock` sees the address of `shop`, but the traffic between other Pods is still masqueraded."
    next: Which range has the Pods of every node?
  refused:
    expected: a command that succeeds
    observed: a refused one
    happened: That command was refused, so it changed nothing.
    next: Its error says which part is wrong.
hints:
  - Both rules belong on the node of `shop`, and the exception must come first.
  - Run `ssh worker-1 iptables -t nat -A POSTROUTING -d 10.244.0.0/16 -j RETURN`, and then `ssh worker-1 iptables -t nat -A POSTROUTING -s 10.244.0.0/16 -j MASQUERADE`.
simplified:
  - A reboot erases such rules, so the network plugin or ip-masq-agent writes them.
  - An exception at the very top also skips kube-proxy's chain, so a real one comes after that.
  - On a real node, a rule without any condition also masquerades loopback traffic, which can break `kubectl exec`.

terms:
  - { term: source NAT, chinese: 源地址转换 }
  - { term: allow list, chinese: 白名单 }
steps:
  reserved: |-
    A bank (198.51.100.7) will admit only 192.168.64.50, a spare address of the nodes' subnet. Over `ssh worker-1`, give the calls of `payments` to the bank that source with `-j SNAT --to-source`, and get the replies back.

    `kubectl exec payments -- curl -sS -m 2 198.51.100.7`
checks:
  reserved:
    title: The bank sees payments as 192.168.64.50
    proves: SNAT can use any source address whose replies come back to the node.
  rest:
    title: Connections of other Pods, of the node, and of payments to other servers still come from 192.168.64.3
    proves: An allow list is useful only if other workloads cannot use the allowed address.
messages:
  reserved/all:
    expected: every connection of `payments` to the bank to come from 192.168.64.50
    happened: Only some traffic of `payments` to the bank comes from 192.168.64.50.
    next: Read your rule in `ssh worker-1 iptables -t nat -S POSTROUTING`, and check which protocols and ports it leaves out.
  reserved/reply:
    expected: "`payments` to get a reply from the bank"
    happened: No reply from the bank reached `payments`.
    next: Follow the bank's reply. Does a node answer the gateway's ARP request for its destination, and pass it on to the Pod?
  reserved:
    expected: the bank to see 192.168.64.50
    happened: The bank does not see `payments` as 192.168.64.50.
    next: Run `ssh worker-1 iptables -t nat -S POSTROUTING`, and find the first rule that translates this connection.
  rest/clients:
    expected: other clients to appear as 192.168.64.3
    happened: Other clients no longer appear as 192.168.64.3.
    next: Call the bank from `blog` and from the node, then check which sources your rule matches.
  rest/servers:
    expected: other servers to see 192.168.64.3
    happened: Other servers no longer see `payments` as 192.168.64.3.
    next: Call 198.51.100.8 from `payments`, then check which destinations your rule matches.
phrases:
  no-response-from: "{from} gets no response from {server}"
milestones:
  address:
    gained: "`worker-1` now has the address 192.168.64.50."
hints:
  - "Two things are needed: a rule that changes the source, and a way for the replies to find the node."
  - Insert the `SNAT` rule with `-I`, so that it comes before the masquerade rule. The node must also own the new address.
  - On the node, run `ip addr add 192.168.64.50/32 dev eth0` and `iptables -t nat -I POSTROUTING -s ADDRESS -d 198.51.100.7 -j SNAT --to-source 192.168.64.50`, with the address of `payments`.

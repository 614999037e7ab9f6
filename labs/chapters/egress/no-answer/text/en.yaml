terms:
  - { term: masquerade, chinese: 地址伪装 }
  - { term: default route, chinese: 默认路由 }
  - { term: NAT gateway, chinese: NAT 网关 }
steps:
  worker-1: |-
    Pods on five nodes cannot reach the internet, each for a different reason. Begin with `worker-1`: compare it with another node over `ssh`, and repair it.

    `kubectl exec client-1 -- curl -sS -m 2 198.51.100.7`
  worker-2: |-
    Now you have a healthy node to compare with. Repair `worker-2`.

    `kubectl exec client-2 -- curl -sS -m 2 198.51.100.7`
  worker-3: |-
    `client-3` reaches some servers, but not this one. Repair `worker-3`.

    `kubectl exec client-3 -- curl -sS -m 2 198.51.100.7`
  worker-5: |-
    `client-5` connects twice, and then fails for two minutes. Find out what `worker-5` runs out of, and repair it.

    `for i in 1 2 3; do kubectl exec client-5 -- curl -sS -m 2 198.51.100.7; done`
  causes/worker-4: "`worker-4` has the same routes and rules as the repaired nodes, and still gets no response."
  causes/worker-1, causes/worker-2, causes/worker-3, causes/worker-5: For the incident report, name the fault that you repaired.
predictions:
  causes:
    ask: Why does the client on each node get no response?
    options:
      cause: cause
      pod-address: the packet leaves with the Pod's address
      no-route: the node has no route
      firewall: a firewall rule drops the packet
      no-public: the node has no public address or NAT gateway
      no-port: the node has no free source port
checks:
  causes:
    title: The cause on each node
    proves: Egress needs a route, permission to forward, source NAT, a free port and a public address.
  worker-1:
    title: client-1 reaches the server
    proves: Packets for the internet must leave with the node's address.
  worker-2:
    title: client-2 reaches the server
    proves: A node needs a default route to reach networks that it has no specific route for.
  worker-3:
    title: client-3 reaches the server
    proves: A Pod's packets have to pass the node's FORWARD chain.
  worker-5:
    title: client-5 connects three times in a row
    proves: Each connection to one server needs its own source port, and holds it for two minutes after closing.
  inside:
    title: Pods on different nodes still reach each other, without NAT
    proves: The repairs did not affect traffic inside the cluster.
messages:
  inside/any:
    expected: Pods to reach each other without NAT
    happened: Traffic between Pods is now lost or translated.
    next: Masquerade only packets that leave the cluster. The chain IP-MASQ-AGENT already makes that distinction.
  everywhere:
    expected: any Pod on the node to reach any internet address
    happened: That call works, but other traffic to the internet does not.
    next: Your route or rule covers only some addresses or protocols. Compare this node with the others, and remove the fault itself.
  causes:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Call from this node's client, then run `conntrack -L` on the node. Check whether there is an entry, and where the reply would be addressed.
  causes/gateway-does-it:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: This node has a public address, but the gateway translates only the node's own address. Compare its IP-MASQ-AGENT chain with another node's.
  causes/gateway-is-enough:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: "`conntrack -L` shows that this node does translate the source. Consider what the gateway needs for the second translation."
  causes/not-a-firewall:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: There is no DROP rule here, but `conntrack -S` shows insert_failed. Look at the ports of the existing entries in `conntrack -L`.
  again:
    expected: 3 consecutive successful connections
    observed: "{answered} before a failure"
    happened: "`client-5` could not connect three times in a row."
    next: The ports were used up again. Look for a rule that limits them with `iptables -t nat -S POSTROUTING`.
  worker-1:
    expected: a response from 198.51.100.7
    observed: no response
    happened: "`client-1` got no response."
    next: Read the second `dst` in `conntrack -L` after a call, then compare `iptables -t nat -S IP-MASQ-AGENT` with worker-3.
  worker-2:
    expected: a response from 198.51.100.7
    observed: no response
    happened: "`client-2` got no response."
    next: Run `ssh worker-2 ip route get 198.51.100.7`, then compare `ip route` with worker-1.
  worker-3:
    expected: a response from 198.51.100.7
    observed: no response
    happened: "`client-3` got no response."
    next: Make a call, and find in the Network view (under ⋯) where the packet is dropped. Then compare that chain with another node's.
  worker-5:
    expected: a response from 198.51.100.7
    observed: no response
    happened: "`client-5` got no response."
    next: Read `insert_failed` in `conntrack -S`, then compare `iptables -t nat -S POSTROUTING` with worker-3.
  inside:
    expected: client-1 can ping client-3
    observed: no reply
    happened: "`client-1` can no longer ping `client-3`."
    next: A change has broken traffic between Pods. Check `ip route` and `iptables -S FORWARD` on worker-1 and worker-3.
facts:
  masquerade: On `worker-1`, the chain `IP-MASQ-AGENT` has its exceptions, but masquerades nothing.
  route: "`worker-2` has no default route."
  firewall: "`worker-3` drops what Pods send to 198.51.100.0/24."
  ports: "`worker-5` has only two source ports for this server."
hints:
  - Compare `ip route`, `iptables -S FORWARD` and `iptables -t nat -S` on two nodes.
  - worker-1 lacks a rule, worker-2 lacks a route, and worker-3 has an extra rule. worker-4 needs a NAT gateway. worker-5 is limited to two ports.
  - On worker-1, run `iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE`. On worker-2, run `ip route add default via 192.168.64.1`. On worker-3, run `iptables -D FORWARD 1`. On worker-5, run `iptables -t nat -D POSTROUTING 1`.
simplified:
  - Without a port limit, a node has about 64,000 source ports per destination. A cloud's NAT gateway can run out in the same way.
  - Cloud firewalls, such as security groups, can also drop packets. Here the rule is on the node so that you can see it.

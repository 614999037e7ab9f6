terms:
  - { term: masquerade, chinese: 地址伪装 }
  - { term: default route, chinese: 默认路由 }
  - { term: NAT gateway, chinese: NAT 网关 }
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
    next: Masquerade only packets that leave the cluster. The chain IP-MASQ-AGENT already makes that distinction.
  everywhere:
    expected: any Pod on the node to reach any internet address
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
    next: The ports were used up again. Look for a rule that limits them with `iptables -t nat -S POSTROUTING`.
  worker-1:
    expected: a response from 198.51.100.7
    observed: no response
    next: Read the second `dst` in `conntrack -L` after a call, then compare `iptables -t nat -S IP-MASQ-AGENT` with worker-3.
  worker-2:
    expected: a response from 198.51.100.7
    observed: no response
    next: Run `ssh worker-2 ip route get 198.51.100.7`, then compare `ip route` with worker-1.
  worker-3:
    expected: a response from 198.51.100.7
    observed: no response
    next: Make a call, and find in the Network view (under ⋯) where the packet is dropped. Then compare that chain with another node's.
  worker-5:
    expected: a response from 198.51.100.7
    observed: no response
    next: Read `insert_failed` in `conntrack -S`, then compare `iptables -t nat -S POSTROUTING` with worker-3.
  inside:
    expected: client-1 can ping client-3
    observed: no reply
    next: A change has broken traffic between Pods. Check `ip route` and `iptables -S FORWARD` on worker-1 and worker-3.
hints:
  - Run each command from the task on two nodes and look for differences.
  - worker-1 lacks a rule, worker-2 lacks a route, and worker-3 has an extra rule. worker-4 needs a NAT gateway. worker-5 is limited to two ports.
  - On worker-1, run `iptables -t nat -A IP-MASQ-AGENT -j MASQUERADE`. On worker-2, run `ip route add default via 192.168.64.1`. On worker-3, run `iptables -D FORWARD 1`. On worker-5, run `iptables -t nat -D POSTROUTING 1`.
simplified:
  - Without a port limit, a node has about 64,000 source ports per destination. A cloud's NAT gateway can run out in the same way.
  - Cloud firewalls, such as security groups, can also drop packets. Here the rule is on the node so that you can see it.

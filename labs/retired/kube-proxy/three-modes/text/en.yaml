terms:
  - { term: round robin, chinese: 轮询 }
  - { term: NodePort, chinese: 节点端口 }
predictions:
  modes:
    ask: What is true for each mode?
    options:
      iptables: iptables
      ipvs: ipvs
      nftables: nftables
      address: Where is 10.96.0.80 on the node?
      interface: on an interface
      rules: in rules only
      choice: How is a Pod selected?
      chance: at random
      turns: in turn
      localhost: Does localhost:30080 work on the node?
      grows: Does each Service lengthen the list of rules to search?
  twelve:
    ask: You open 12 consecutive connections from the IPVS node. How many does the busiest Pod get?
checks:
  address:
    title: Location of the cluster IP
    proves: IPVS handles only packets addressed to the node, so only that mode puts the address on an interface.
  choice:
    title: Endpoint selection
    proves: IPVS uses round robin by default, and the other modes select at random.
  localhost:
    title: Node ports on localhost
    proves: Only iptables mode serves node ports on the loopback address.
  grows:
    title: Cost of more Services
    proves: iptables searches a list, while nftables uses a map and IPVS a hash table.
  twelve:
    title: Twelve connections
    proves: Round robin gives each Pod the same number of connections.
messages:
  address:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: List this node's interfaces with `ip addr` and look for the cluster IP.
  address/everywhere:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Only IPVS mode creates the interface kube-ipvs0. Run `ip addr` on this node to confirm.
  choice:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Look for `random` in the node's rules, or for `rr` in `ipvsadm -Ln`.
  choice/always-chance:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: "`ipvsadm -Ln` shows the algorithm after each address, and `rr` means round robin."
  localhost:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Run `curl localhost:30080` on this node.
  localhost/everywhere:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Not every mode serves the loopback address. On this node, compare `curl localhost:30080` with the node's own address.
  grows:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: "Check whether the chain names individual Services: `iptables -t nat -S KUBE-SERVICES` on worker-1, and `nft list chain ip kube-proxy services` on worker-3."
  twelve:
    expected: "{expected}"
    observed: you answered {answered}
    next: With round robin, the Pods take turns. Divide the connections among the three Pods.
hints:
  - "Each mode has its own tool: `iptables-save`, `ipvsadm -Ln` and `nft list ruleset`."
  - IPVS is a load balancer that needs the address on the node. The other two modes rewrite packets as they pass.
  - Only IPVS uses an interface and takes turns. Only iptables works on localhost and has a growing list. Each Pod gets 4 connections.
simplified:
  - "`ipvsadm` does not count connections in this simulation."
  - The iptables rules that IPVS mode also needs are not shown.

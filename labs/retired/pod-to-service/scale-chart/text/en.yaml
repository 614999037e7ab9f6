terms:
  - { term: rule, chinese: 规则 }
  - { term: hash table, chinese: 哈希表 }
predictions:
  rules:
    ask: About how many nat rules does a node have in iptables mode?
    options:
      "10": 10 Services
      "1000": 1,000 Services
      "10000": 10,000 Services
      rules: rules
  walk:
    ask: With 10,000 Services, how many Service rules is a packet compared with, at worst?
    options:
      iptables: iptables
      ipvs: ipvs
      nftables: nftables
      first: first packet of a connection
      later: later packets
      none: none
      few: a few
      thousands: thousands
  mode:
    ask: Which mode suits a new 1.36 cluster with 10,000 Services on Linux 6.1?
    options:
      iptables: iptables
      ipvs: ipvs
      nftables: nftables
checks:
  rules:
    title: Number of rules
    proves: Each Service adds two rules of its own and three for each endpoint.
  walk:
    title: Rules per packet
    proves: iptables searches a list, while the other modes use a hash table. Only a connection's first packet needs the search.
  mode:
    title: Choice of mode
    proves: nftables finds a Service in one lookup and is not deprecated.
messages:
  rules:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Measure how many rules `second.yaml` adds, and multiply by the number of Services.
  rules/one-each:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Each of a Service's ten endpoints adds rules too. Measure the total with `second.yaml`.
  walk:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: "Check which list grows when you add a Service: `iptables -t nat -S KUBE-SERVICES` on worker-1, or `nft list chain ip kube-proxy services` on worker-3."
  walk/always:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Only the first packet goes through the nat rules. conntrack translates the later ones.
  mode/iptables:
    expected: "{expected}"
    observed: you answered {answered}
    next: This mode works, but each new connection searches thousands of rules. Choose a mode that uses a hash table.
  mode/ipvs:
    expected: "{expected}"
    observed: you answered {answered}
    next: IPVS is fast, but this mode has been deprecated since 1.35. Choose its replacement.
hints:
  - The difference between the two counts is the cost of one Service with ten Pods.
  - Each Service adds 32 rules. Only one mode searches its Services one by one.
  - The counts are 320, 32000 and 320000. Only in iptables mode does the first packet meet thousands of rules, and later packets meet none. Choose nftables.

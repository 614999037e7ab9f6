right:
  rows-reversed:
    says: the last row first
    answers:
      walk:
        nftables: { first: few, later: none }
        ipvs: { first: few, later: none }
        iptables: { first: thousands, later: none }
  columns-reversed:
    says: the last column first
    answers:
      walk/iptables: { later: none, first: thousands }
      walk/ipvs: { later: none, first: few }
      walk/nftables: { later: none, first: few }
  capitals-in-cells:
    says: capital letters in the cells
    answers:
      walk:
        iptables: { first: THOUSANDS, later: NONE }
        ipvs: { first: FEW, later: NONE }
        nftables: { first: FEW, later: NONE }
  about:
    says: round numbers near them
    answers: { rules/10/rules: "300", rules/1000/rules: "30000", rules/10000/rules: "300000" }

wrong:
  rules-10-rules-10:
    says: "10/rules: 10"
    answers: { rules/10/rules: "10" }
    fails: rules
    message: rules/one-each
  rules-1000-rules-1000:
    says: "1000/rules: 1000"
    answers: { rules/1000/rules: "1000" }
    fails: rules
    message: rules/one-each
  rules-10000-rules-100000:
    says: "10000/rules: 100000"
    answers: { rules/10000/rules: "100000" }
    fails: rules
  walk-iptables-first-few: { says: "iptables/first: few", answers: { walk/iptables/first: few }, fails: walk }
  walk-iptables-later-thousands:
    says: "iptables/later: thousands"
    answers: { walk/iptables/later: thousands }
    fails: walk
    message: walk/always
  walk-nftables-first-thousands:
    says: "nftables/first: thousands"
    answers: { walk/nftables/first: thousands }
    fails: walk
  ipvs: { says: "ipvs, because it is fast", answers: { mode: ipvs }, fails: mode, message: mode/ipvs }
  iptables: { says: the default will do, answers: { mode: iptables }, fails: mode, message: mode/iptables }

survivors:
  answer:rules/*: the size is asked for, not the last digit
evidence:
  rules: { arithmetic: "kube-proxy.txt counts 11 rules for 3 endpoints, which is 2 + 3 × 3, so 10 endpoints take 32." }
  walk:
    source:
      [
        "https://github.com/kubernetes/website/blob/10e1db81953e/content/en/blog/_posts/2018-07-09-IPVS-In-Cluster-Load-Balancing.md",
        "https://github.com/kubernetes/website/blob/009fb0bdf4b2/content/en/docs/reference/networking/virtual-ips.md",
      ]
  mode:
    source: "https://github.com/kubernetes/website/blob/009fb0bdf4b2/content/en/docs/reference/networking/virtual-ips.md"

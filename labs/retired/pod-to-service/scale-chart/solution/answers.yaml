rules: { "10": { rules: "320" }, "1000": { rules: "32000" }, "10000": { rules: "320000" } }
walk:
  iptables: { first: thousands, later: none }
  ipvs: { first: few, later: none }
  nftables: { first: few, later: none }
mode: nftables

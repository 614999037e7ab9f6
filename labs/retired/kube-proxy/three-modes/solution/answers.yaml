modes:
  iptables: { address: rules, choice: chance, localhost: yes, grows: yes }
  ipvs: { address: interface, choice: turns, localhost: no }
  nftables: { address: rules, choice: chance, localhost: no, grows: no }
twelve: "4"

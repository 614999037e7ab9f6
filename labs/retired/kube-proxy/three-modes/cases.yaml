right:
  nftables-first:
    says: the modes from the last to the first
    answers:
      modes:
        nftables: { address: rules, choice: chance, localhost: no, grows: no }
        ipvs: { address: interface, choice: turns, localhost: no }
        iptables: { address: rules, choice: chance, localhost: yes, grows: yes }
  columns-reversed:
    says: the columns from the last to the first
    answers:
      modes/iptables: { grows: yes, localhost: yes, choice: chance, address: rules }
      modes/ipvs: { localhost: no, choice: turns, address: interface }
      modes/nftables: { grows: no, localhost: no, choice: chance, address: rules }
  with-a-word: { says: with the word behind the number, answers: { twelve: 4 connections } }

wrong:
  kube-ipvs-everywhere:
    says: every node has kube-ipvs0
    answers: { modes/iptables/address: interface }
    fails: address
    message: address/everywhere
  address-in-nftables:
    says: nftables needs an address
    answers: { modes/nftables/address: interface }
    fails: address
    message: address/everywhere
  ipvs-without-address:
    says: IPVS needs no address
    answers: { modes/ipvs/address: rules }
    fails: address
  ipvs-by-chance:
    says: IPVS draws lots
    answers: { modes/ipvs/choice: chance }
    fails: choice
    message: choice/always-chance
  iptables-in-turn: { says: iptables takes turns, answers: { modes/iptables/choice: turns }, fails: choice }
  localhost-in-nftables:
    says: a node port is a node port
    answers: { modes/nftables/localhost: yes }
    fails: localhost
    message: localhost/everywhere
  localhost-in-ipvs:
    says: the same in ipvs mode
    answers: { modes/ipvs/localhost: yes }
    fails: localhost
    message: localhost/everywhere
  no-localhost: { says: 127.0.0.1 never works, answers: { modes/iptables/localhost: no }, fails: localhost }
  nftables-grows:
    says: nftables is iptables with another name
    answers: { modes/nftables/grows: yes }
    fails: grows
  about-four: { says: chance could make it five, answers: { twelve: "5" }, fails: twelve }
evidence:
  modes:
    source:
      [
        "https://github.com/kubernetes/website/blob/10e1db81953e/content/en/blog/_posts/2018-07-09-IPVS-In-Cluster-Load-Balancing.md",
        "https://github.com/kubernetes/website/blob/009fb0bdf4b2/content/en/docs/reference/networking/virtual-ips.md",
      ]
  twelve:
    source: "https://github.com/kubernetes/website/blob/10e1db81953e/content/en/blog/_posts/2018-07-09-IPVS-In-Cluster-Load-Balancing.md"

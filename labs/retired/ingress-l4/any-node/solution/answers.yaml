places:
  near: { answers: yes }
  far: { answers: yes }
  loopback-iptables: { answers: yes }
  loopback-nftables: { answers: no }
listener: no

heads:
  inner: { source: a, destination: b, protocol: icmp }
  outer: { source: worker-1, destination: worker-2, protocol: udp }
mtu: 1450
big: told

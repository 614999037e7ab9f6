# Another Pod is no harmless detour here, because it may take the freed address.
standard: [two-detours]
right:
  deletes-and-adds:
    commands:
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4
      - ssh worker-2 ip route del 10.244.0.0/24
      - ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.7

wrong:
  only-the-route:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
    fails: starts
    move: half-repair
  wrong-node:
    commands:
      - ssh worker-1 ip route replace 10.244.1.0/24 via 192.168.64.4
    fails: replies
    message: old-address
  no-route:
    commands:
      - ssh worker-2 ip route del 10.244.0.0/24
    fails: replies
  last-file:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.5
    fails: starts
    message: reserved
    move: harmful
  all-files:
    commands:
      - ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
      - ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.*
    fails: starts
    message: reserved

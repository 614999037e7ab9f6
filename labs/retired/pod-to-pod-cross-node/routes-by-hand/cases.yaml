right:
  replaces:
    commands:
      - ssh worker-1 ip route replace 10.244.2.0/25 via 192.168.64.4
      - ssh worker-1 ip route replace 10.244.2.128/25 via 192.168.64.5
      - ssh worker-2 ip route replace 10.244.6.0/24 via 192.168.64.3
      - ssh worker-2 ip route replace 10.244.2.128/25 via 192.168.64.5
      - ssh worker-3 ip route replace 10.244.6.0/24 via 192.168.64.3
      - ssh worker-3 ip route replace 10.244.2.0/25 via 192.168.64.4
  names-the-interface:
    commands:
      - ssh worker-1 ip route add 10.244.2.0/25 dev eth0 via 192.168.64.4
      - ssh worker-1 ip route add 10.244.2.128/25 dev eth0 via 192.168.64.5
      - ssh worker-2 ip route add 10.244.6.0/24 dev eth0 via 192.168.64.3
      - ssh worker-2 ip route add 10.244.2.128/25 dev eth0 via 192.168.64.5
      - ssh worker-3 ip route add 10.244.6.0/24 dev eth0 via 192.168.64.3
      - ssh worker-3 ip route add 10.244.2.0/25 dev eth0 via 192.168.64.4
  longest-prefix:
    edits:
      commands.sh: |
        -ssh worker-1 ip route add 10.244.2.0/25 via 192.168.64.4
        +ssh worker-1 ip route add 10.244.2.0/24 via 192.168.64.4
        @@
        -ssh worker-3 ip route add 10.244.2.0/25 via 192.168.64.4
        +ssh worker-3 ip route add 10.244.2.0/24 via 192.168.64.4

wrong:
  only-from-the-first-node:
    commands:
      - ssh worker-1 ip route add 10.244.2.0/25 via 192.168.64.4
      - ssh worker-1 ip route add 10.244.2.128/25 via 192.168.64.5
    fails: reach
  forgets-a-return-route:
    edits:
      commands.sh: |
        -ssh worker-3 ip route add 10.244.2.0/25 via 192.168.64.4
    fails: reach
  routes-to-single-pods:
    edits:
      commands.sh: |
        -ssh worker-2 ip route add 10.244.6.0/24 via 192.168.64.3
        +ssh worker-2 ip route add 10.244.6.2 via 192.168.64.3
         ssh worker-2 ip route add 10.244.2.128/25 via 192.168.64.5
        -ssh worker-3 ip route add 10.244.6.0/24 via 192.168.64.3
        +ssh worker-3 ip route add 10.244.6.2 via 192.168.64.3
    fails: reach
  gap-in-a-block:
    edits:
      commands.sh: |
        +ssh worker-2 ip route add blackhole 10.244.6.64/28
    fails: direct
  half-a-block:
    edits:
      commands.sh: |
        -ssh worker-2 ip route add 10.244.6.0/24 via 192.168.64.3
        +ssh worker-2 ip route add 10.244.6.0/25 via 192.168.64.3
         ssh worker-2 ip route add 10.244.2.128/25 via 192.168.64.5
        -ssh worker-3 ip route add 10.244.6.0/24 via 192.168.64.3
        +ssh worker-3 ip route add 10.244.6.0/25 via 192.168.64.3
    fails: direct
  detour:
    edits:
      commands.sh: |
        -ssh worker-1 ip route add 10.244.2.128/25 via 192.168.64.5
        +ssh worker-1 ip route add 10.244.2.128/25 via 192.168.64.4
    fails: direct
  masquerades:
    edits:
      commands.sh: |
        +ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.6.0/24 -j MASQUERADE
    fails: reach
    message: reach/nat
  deletes-a-pod:
    edits:
      commands.sh: |
        +kubectl delete pod pod-1 --now
    fails: others
    message: out-of-scope
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Adds a route on each node for the Pod CIDR of each other node
    - says: Uses covering routes with metrics and relies on the longest prefix to send each packet straight to its node
      commands:
        - ssh worker-1
        - ip route replace 10.244.2.0/24 via 192.168.64.4 dev eth0 metric 50
        - ip route replace 10.244.2.128/25 via 192.168.64.5 dev eth0 metric 50
        - exit
        - ssh worker-2
        - ip route replace 10.244.0.0/16 via 192.168.64.3 dev eth0
        - ip route replace 10.244.2.0/24 via 192.168.64.5 dev eth0
        - exit
        - ssh worker-3
        - ip route replace 10.244.0.0/16 via 192.168.64.3 dev eth0
        - ip route replace 10.244.2.0/24 via 192.168.64.4 dev eth0
        - exit
  wrong:
    - says: Sends most of the block of worker-3 from worker-1 through worker-2, although packets must go straight to their node
      edits:
        commands.sh: |
          -ssh worker-1 ip route add 10.244.2.0/25 via 192.168.64.4
          -ssh worker-1 ip route add 10.244.2.128/25 via 192.168.64.5
          +ssh worker-1 ip route add 10.244.2.0/24 via 192.168.64.4
          +ssh worker-1 ip route add 10.244.2.128/26 via 192.168.64.5
    - says: Routes only half of the Pod CIDR of worker-1 on worker-3, so some later Pods are unreachable
      edits:
        commands.sh: |
          -ssh worker-3 ip route add 10.244.6.0/24 via 192.168.64.3
          +ssh worker-3 ip route add 10.244.6.0/25 via 192.168.64.3
    - says: Masquerades traffic from worker-3 to the Pods of worker-2, although Pods must see real addresses
      edits:
        commands.sh: |
          +ssh worker-3 iptables -t nat -I POSTROUTING -s 10.244.2.128/25 -d 10.244.2.0/25 -j MASQUERADE

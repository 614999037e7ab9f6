right:
  inserts-the-rule:
    commands:
      - ssh worker-1 iptables -I FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-2 iptables -I FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
  by-interface:
    commands:
      - ssh worker-1 iptables -A FORWARD -i cni0 -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-1 iptables -A FORWARD -s 10.244.0.0/16 -o cni0 -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -i cni0 -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -o cni0 -j ACCEPT
  own-chain:
    commands:
      - ssh worker-1 iptables -N PODS
      - ssh worker-1 iptables -A PODS -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-1 iptables -A FORWARD -s 10.244.0.0/16 -j PODS
      - ssh worker-2 iptables -N PODS
      - ssh worker-2 iptables -A PODS -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -j PODS
  drops-by-rule:
    edits:
      commands.sh: |
        +ssh worker-1 iptables -A FORWARD -j DROP
        +ssh worker-1 iptables -P FORWARD ACCEPT
         ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
        +ssh worker-2 iptables -A FORWARD -j DROP
        +ssh worker-2 iptables -P FORWARD ACCEPT

wrong:
  one-node:
    commands:
      - ssh worker-1 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
    fails: pods
  one-direction:
    commands:
      - ssh worker-1 iptables -A FORWARD -s 10.244.0.0/24 -d 10.244.1.0/24 -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -s 10.244.0.0/24 -d 10.244.1.0/24 -j ACCEPT
    fails: pods
    message: pods/all
  only-tcp:
    commands:
      - ssh worker-1 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p tcp -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p tcp -j ACCEPT
    fails: pods
    message: pods/all
  translates:
    edits:
      commands.sh: |
        +ssh worker-2 iptables -t nat -I POSTROUTING -o cni0 -j MASQUERADE
    fails: pods
    message: pods/source
  opens-everything:
    commands:
      - ssh worker-1 iptables -P FORWARD ACCEPT
      - ssh worker-2 iptables -P FORWARD ACCEPT
    fails: closed
    message: closed/out
  also-dns:
    edits:
      commands.sh: |
        +ssh worker-1 iptables -A FORWARD -p udp --dport 53 -j ACCEPT
         ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT
        +ssh worker-2 iptables -A FORWARD -p udp --dport 53 -j ACCEPT
    fails: closed
    message: closed/out
  any-source:
    commands:
      - ssh worker-1 iptables -A FORWARD -d 10.244.0.0/16 -j ACCEPT
      - ssh worker-2 iptables -A FORWARD -d 10.244.0.0/16 -j ACCEPT
    fails: closed
    message: closed/in
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Accepts forwarded packets from the Pod network to the Pod network on both nodes
    - says: Matches the source in FORWARD and the destination and state in a chain of its own on both nodes
      commands:
        - ssh worker-1
        - iptables -N PODS
        - iptables -A PODS ! -d 10.244.0.0/16 -j RETURN
        - iptables -A PODS -m conntrack --ctstate NEW,ESTABLISHED,RELATED -j ACCEPT
        - iptables -I FORWARD 1 -s 10.244.0.0/16 -m comment --comment "Pod network" -j PODS
        - exit
        - ssh worker-2
        - iptables -N PODS
        - iptables -A PODS ! -d 10.244.0.0/16 -j RETURN
        - iptables -A PODS -m conntrack --ctstate NEW,ESTABLISHED,RELATED -j ACCEPT
        - iptables -I FORWARD 1 -s 10.244.0.0/16 -m comment --comment "Pod network" -j PODS
        - exit
  wrong:
    - says: Accepts only TCP, UDP and ICMP, although Pods must reach each other with any protocol
      commands:
        - ssh worker-1
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p tcp -j ACCEPT
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p udp -j ACCEPT
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p icmp -j ACCEPT
        - exit
        - ssh worker-2
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p tcp -j ACCEPT
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p udp -j ACCEPT
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -p icmp -j ACCEPT
        - exit
    - says: Lets Pods reach 10.244.0.0/15, although the nodes must forward no other new connection
      commands:
        - ssh worker-1
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/15 -j ACCEPT
        - exit
        - ssh worker-2
        - iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/15 -j ACCEPT
        - exit
    - says: Omits the source on worker-1, so the node worker-2 can reach the Pods of worker-1
      commands:
        - ssh worker-1 iptables -A FORWARD -d 10.244.0.0/16 -j ACCEPT
        - ssh worker-2 iptables -A FORWARD -s 10.244.0.0/16 -d 10.244.0.0/16 -j ACCEPT

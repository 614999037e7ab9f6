right:
  all-unreachable-errors:
    commands:
      - ssh worker-1 'iptables -I OUTPUT -p icmp --icmp-type destination-unreachable -j ACCEPT'
      - ssh worker-2 'iptables -I OUTPUT -p icmp --icmp-type destination-unreachable -j ACCEPT'
  related-packets:
    commands:
      - ssh worker-1 'iptables -I OUTPUT -m conntrack --ctstate RELATED -j ACCEPT'
      - ssh worker-2 'iptables -I OUTPUT -m conntrack --ctstate RELATED -j ACCEPT'
  narrows-the-rule:
    commands:
      - ssh worker-1 'iptables -D OUTPUT -p icmp -j DROP; iptables -A OUTPUT -p icmp --icmp-type echo-reply -j DROP'
      - ssh worker-2 'iptables -D OUTPUT -p icmp -j DROP; iptables -A OUTPUT -p icmp --icmp-type echo-reply -j DROP'

wrong:
  node-of-the-client:
    commands:
      - ssh worker-1 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
    fails: downloads
  after-the-drop:
    commands:
      - ssh worker-1 iptables -A OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
      - ssh worker-2 iptables -A OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
    fails: downloads
  node-of-the-server:
    commands:
      - ssh worker-2 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
    fails: downloads
    message: downloads/all
  raises-the-mtu:
    commands:
      - ssh worker-1 'ip link set eth0 mtu 1500'
      - ssh worker-2 'ip link set eth0 mtu 1500'
    fails: limits
    message: limits/mtu
  allows-all-icmp:
    commands:
      - ssh worker-1 'iptables -D OUTPUT -p icmp -j DROP'
      - ssh worker-2 'iptables -D OUTPUT -p icmp -j DROP'
    fails: limits
    message: limits/ping
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Accepts fragmentation-needed messages ahead of the DROP rule on both nodes
    - says: Removes the firewall rule and makes both kernels ignore pings
      commands:
        - ssh worker-1 iptables -D OUTPUT -p icmp -j DROP
        - ssh worker-1 sysctl -w net.ipv4.icmp_echo_ignore_all=1
        - ssh worker-2 iptables -D OUTPUT -p icmp -j DROP
        - ssh worker-2 sysctl -w net.ipv4.icmp_echo_ignore_all=1
  wrong:
    - says: Repairs only the node of web, although large responses must arrive in both directions
      commands:
        - ssh worker-2 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
    - says: Accepts fragmentation-needed messages only for the two present Pods, although later Pods must work too
      commands:
        - ssh worker-1 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -d 10.244.0.2 -j ACCEPT
        - ssh worker-2 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -d 10.244.1.2 -j ACCEPT
    - says: Accepts all ICMP to the Pod network, so the nodes reply to pings from Pods
      commands:
        - ssh worker-1 iptables -I OUTPUT -p icmp -d 10.244.0.0/16 -j ACCEPT
        - ssh worker-2 iptables -I OUTPUT -p icmp -d 10.244.0.0/16 -j ACCEPT
    - says: Allows fragmentation-needed only to the first 16 Pod addresses of each node, so later Pods still hang
      commands:
        - ssh worker-1 iptables -I OUTPUT 1 -p icmp --icmp-type fragmentation-needed -d 10.244.0.0/28 -j ACCEPT
        - ssh worker-2 iptables -I OUTPUT 1 -p icmp --icmp-type fragmentation-needed -d 10.244.1.0/28 -j ACCEPT

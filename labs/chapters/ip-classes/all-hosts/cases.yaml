right:
  one-group:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        +ssh worker-1 ip netns exec monitor ip route add 224.0.0.1 dev eth0
  local-groups:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        +ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/24 dev eth0
  logs-in:
    commands:
      - ssh worker-1
      - ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
      - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
      - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
      - ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=1

wrong:
  no-route:
    move: half-repair
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
    fails: cameras
    message: cameras/route
  one-camera:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
    fails: cameras
  forgets-the-vault:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=1
    fails: vault
  silences-the-vault:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=1
        +ssh worker-1 ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_all=1
    fails: unicast
  moves-the-default-route:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        +ssh worker-1 ip netns exec monitor ip route replace default dev eth0
    fails: unicast
  swaps-the-routes:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        +ssh worker-1 ip netns exec monitor ip route replace default dev eth0
        @@
        +ssh worker-1 ip netns exec monitor ip route add 198.51.100.0/24 via 10.41.0.1
    fails: unicast
    message: unicast/default
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope

blind:
  right:
    - says: Routes multicast through eth0 and corrects the broadcast setting of the cameras and the vault
      commands:
        - ssh worker-1
        - ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=1
        - exit
    - says: Routes only the all-hosts address and makes the vault drop multicast with a firewall rule
      commands:
        - ssh worker-1
        - ip -n monitor route add 224.0.0.1/32 dev eth0
        - ip netns exec camera-1 sh -c 'echo 0 > /proc/sys/net/ipv4/icmp_echo_ignore_broadcasts'
        - ip netns exec camera-2 sh -c 'echo 0 > /proc/sys/net/ipv4/icmp_echo_ignore_broadcasts'
        - ip netns exec vault iptables -A INPUT -d 224.0.0.0/4 -j DROP
        - exit
  wrong:
    - says: Moves the default route to eth0 and adds a route to web, although the monitor must keep its default route
      commands:
        - ssh worker-1
        - ip netns exec monitor ip route add 198.51.100.0/24 via 10.41.0.1
        - ip netns exec monitor ip route replace default dev eth0
        - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=1
        - exit
    - says: Makes the vault ignore every ping, although the monitor must still be able to ping it
      commands:
        - ssh worker-1
        - ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec vault sysctl -w net.ipv4.icmp_echo_ignore_all=1
        - exit
    - says: Moves the address of the vault to the loopback interface of the monitor, so the monitor can no longer ping the real vault
      commands:
        - ssh worker-1
        - ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec vault ip link set eth0 down
        - ip netns exec monitor ip addr add 10.40.0.50/32 dev lo
        - exit
    - says: Hides the reply with a firewall rule on the monitor, although vault must not reply
      commands:
        - ssh worker-1
        - ip netns exec camera-1 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec camera-2 sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0
        - ip netns exec monitor ip route add 224.0.0.0/4 dev eth0
        - ip netns exec monitor iptables -A INPUT -s 10.40.0.50 -m conntrack ! --ctstate ESTABLISHED -j DROP
        - exit

survivors:
  word:4/9: any value other than 0 turns the setting on

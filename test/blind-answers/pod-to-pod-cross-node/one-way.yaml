right:
  - says: Adds the return route on worker-2 and enables forwarding on worker-3
    commands: |
      ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.3
      ssh worker-3 sysctl -w net.ipv4.ip_forward=1
  - says: Uses ip route replace and writes to /proc
    commands: |
      ssh worker-3
      echo 1 > /proc/sys/net/ipv4/ip_forward
      exit
      ssh worker-2
      ip route replace 10.244.0.0/24 via 192.168.64.3 dev eth0 metric 10
      exit
wrong:
  - says: Masquerades the traffic to worker-2, which the task forbids
    commands: |
      ssh worker-3 sysctl -w net.ipv4.ip_forward=1
      ssh worker-1 iptables -t nat -I POSTROUTING -s 10.244.0.0/24 -d 10.244.1.0/24 -j MASQUERADE
  - says: Repairs only worker-2, so the ping to c still fails
    commands: |
      ssh worker-2 ip route add 10.244.0.0/24 via 192.168.64.3
  - says: Routes only the current address of a instead of repairing the route to the Pod CIDR of worker-1
    commands: |
      ssh worker-2 ip route add 10.244.0.2/32 via 192.168.64.3
      ssh worker-3 sysctl -w net.ipv4.ip_forward=1

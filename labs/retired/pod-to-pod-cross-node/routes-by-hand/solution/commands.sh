ssh worker-1 ip route add 10.244.2.0/25 via 192.168.64.4
ssh worker-1 ip route add 10.244.2.128/25 via 192.168.64.5
ssh worker-2 ip route add 10.244.6.0/24 via 192.168.64.3
ssh worker-2 ip route add 10.244.2.128/25 via 192.168.64.5
ssh worker-3 ip route add 10.244.6.0/24 via 192.168.64.3
ssh worker-3 ip route add 10.244.2.0/25 via 192.168.64.4

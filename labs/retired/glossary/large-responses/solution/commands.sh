ssh worker-1 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT
ssh worker-2 iptables -I OUTPUT -p icmp --icmp-type fragmentation-needed -j ACCEPT

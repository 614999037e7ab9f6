ssh worker-1 sysctl -w net.netfilter.nf_conntrack_max=262144
ssh worker-2 sysctl -w net.bridge.bridge-nf-call-iptables=1
ssh worker-3 iptables -t raw -D PREROUTING -s 10.244.0.0/16 -j NOTRACK

ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7
ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.4

ssh worker-1 ip link set veth9b2c5659 master cni0
kubectl exec web -- ip addr add 10.244.0.2/24 dev eth0
kubectl exec web -- ip route add default via 10.244.0.1

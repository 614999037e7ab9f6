ip link add flannel.1 address 02:00:00:00:00:01 type vxlan id 1 dstport 8472 local 192.168.64.3 dev eth0
ip addr add 10.244.0.0/32 dev flannel.1
ip link set flannel.1 up
ip route replace 10.244.1.0/24 via 10.244.1.0 dev flannel.1 onlink
ip neigh replace 10.244.1.0 lladdr 02:00:00:00:00:02 dev flannel.1
bridge fdb append 02:00:00:00:00:02 dev flannel.1 dst 192.168.64.4

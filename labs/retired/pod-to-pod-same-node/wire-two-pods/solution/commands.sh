ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up'
ssh worker-1 'ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up'
ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3

# Two Pods connected as Calico does it: no bridge, and a route to each Pod.
ip netns add left
ip link add cali-left type veth peer name eth0 netns left
ip link set cali-left up
ip -n left link set eth0 up
ip -n left addr add 10.2.0.1/32 dev eth0
ip -n left route add 169.254.1.1 dev eth0
ip -n left route add default via 169.254.1.1
sysctl -qw net.ipv4.conf.cali-left.proxy_arp=1
ip route add 10.2.0.1 dev cali-left
ip netns add right
ip link add cali-right type veth peer name eth0 netns right
ip link set cali-right up
ip -n right link set eth0 up
ip -n right addr add 10.2.0.2/32 dev eth0
ip -n right route add 169.254.1.1 dev eth0
ip -n right route add default via 169.254.1.1
sysctl -qw net.ipv4.conf.cali-right.proxy_arp=1
ip route add 10.2.0.2 dev cali-right

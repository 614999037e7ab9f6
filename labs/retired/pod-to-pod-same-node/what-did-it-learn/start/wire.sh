# A bridge with four ports. Port 4 leads to a hub, which repeats every frame, with two hosts attached.
ip link add br0 type bridge
ip link add hub type bridge
ip link set hub type bridge ageing_time 0
ip link add port-4 type veth peer name uplink
ip link set port-4 up master br0
ip link set uplink up master hub
ip link set br0 up
ip link set hub up
ip netns add a
ip link add to-a type veth peer name eth0 address 02:00:00:00:00:0a netns a
ip link set to-a up master br0
ip -n a addr add 10.1.0.1/24 dev eth0
ip -n a link set eth0 up
ip netns add b
ip link add to-b type veth peer name eth0 address 02:00:00:00:00:0b netns b
ip link set to-b up master br0
ip -n b addr add 10.1.0.2/24 dev eth0
ip -n b link set eth0 up
ip netns add c
ip link add to-c type veth peer name eth0 address 02:00:00:00:00:0c netns c
ip link set to-c up master br0
ip -n c addr add 10.1.0.3/24 dev eth0
ip -n c link set eth0 up
ip netns add d
ip link add to-d type veth peer name eth0 address 02:00:00:00:00:0d netns d
ip link set to-d up master hub
ip -n d addr add 10.1.0.4/24 dev eth0
ip -n d link set eth0 up
ip netns add e
ip link add to-e type veth peer name eth0 address 02:00:00:00:00:0e netns e
ip link set to-e up master hub
ip -n e addr add 10.1.0.5/24 dev eth0
ip -n e link set eth0 up

right:
  moved:
    says: makes the pairs on the node and moves one end
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name inner1; ip link set inner1 netns pod1; ip link set veth1 up master br0; ip netns exec pod1 ip addr add 10.1.0.2/24 dev inner1; ip netns exec pod1 ip link set inner1 up'
      - ssh worker-1 'ip link add veth2 type veth peer name inner2; ip link set inner2 netns pod2; ip link set veth2 up master br0; ip netns exec pod2 ip addr add 10.1.0.3/24 dev inner2; ip netns exec pod2 ip link set inner2 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
  other-names:
    says: other names, and the bridge last
    commands:
      - ssh worker-1 'ip link add switch type bridge; ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master switch; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master switch; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up; ip link set switch up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
  from-the-other-side:
    says: tries it from the other side
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up; ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip netns exec pod2 ping -c 2 10.1.0.2'

wrong:
  inner-end-down:
    says: forgets the end in the Pod
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; true'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: ping
    message: ping/one-end-down
  no-network:
    says: gives an address without its network
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: addresses
    message: addresses/alone
  outer-end-down:
    says: forgets the end on the node
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; true; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: ping
    message: ping/one-end-down
  unplugged:
    says: does not plug one in
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; true; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: ping
    message: ping/unplugged
  address-outside:
    says: gives the node's end an address
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod2 link set eth0 up; ip addr add 10.1.0.9/24 dev veth1'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: ports
  other-address:
    says: takes another address
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
      - ssh worker-1 'ip link add veth1 type veth peer name eth0 netns pod1; ip link set veth1 master br0; ip link set veth1 up; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod1 link set eth0 up; ip link add veth2 type veth peer name eth0 netns pod2; ip link set veth2 master br0; ip link set veth2 up; ip -n pod2 addr add 10.1.0.4/24 dev eth0; ip -n pod2 link set eth0 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: addresses
  one-cable:
    says: joins the two by one cable
    commands:
      - ssh worker-1 'ip -n pod1 link add eth0 type veth peer name eth0 netns pod2; ip -n pod1 addr add 10.1.0.2/24 dev eth0; ip -n pod2 addr add 10.1.0.3/24 dev eth0; ip -n pod1 link set eth0 up; ip -n pod2 link set eth0 up'
      - ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: bridge
    message: bridge/one-cable
  untried:
    says: does not try it
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
    fails: learned
  bridge-only:
    says: makes the bridge alone
    commands:
      - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'
    fails: ping
    message: ping/one-end-down

standard: []

harmless:
  bridge-address:
    says: an address for the bridge
    edits:
      commands.sh: |
        +ssh worker-1 ip addr add 10.1.0.1/24 dev br0
  loopbacks:
    says: the loopbacks too
    edits:
      commands.sh: |
        +ssh worker-1 'ip -n pod1 link set lo up; ip -n pod2 link set lo up'
  looked:
    says: looks around
    edits:
      commands.sh: |
        +ssh worker-1 bridge link
        +ssh worker-1 ip -n pod1 neigh
  third:
    says: a third Pod
    edits:
      commands.sh: |
        +ssh worker-1 ip netns add pod3
  route:
    says: a way out
    edits:
      commands.sh: |
        +ssh worker-1 ip -n pod1 route add default via 10.1.0.1
  twice:
    says: tries it twice
    edits:
      commands.sh: |
        +ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
  mac:
    says: a MAC address of one's own
    edits:
      commands.sh: |
        +ssh worker-1 ip -n pod1 link set eth0 address 02:00:00:00:00:01
        +ssh worker-1 ip netns exec pod1 ping -c 1 10.1.0.3
  slipped:
    says: a slip that changes nothing
    edits:
      commands.sh: |
        +ssh worker-1 ip link set br0 up
         ssh worker-1 'ip link add br0 type bridge; ip link set br0 up'

blind:
  right:
    - says: Connects both namespaces to br0 and pings
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Moves the veth ends afterward, uses other names and gives the bridge a gateway address
      commands:
        - ssh worker-1
        - ip link add name switch type bridge
        - ip addr add 10.1.0.1/24 dev switch
        - ip link add port1 type veth peer name net1
        - ip link set net1 netns pod1
        - ip link set dev port1 master switch up
        - ip netns exec pod1 ip address add 10.1.0.2/24 dev net1
        - ip netns exec pod1 ip link set net1 up
        - ip netns exec pod1 ip link set lo up
        - ip link add port2 type veth peer name net2
        - ip link set net2 netns pod2
        - ip link set dev port2 master switch up
        - ip netns exec pod2 ip address add 10.1.0.3/24 dev net2
        - ip netns exec pod2 ip link set net2 up
        - ip netns exec pod2 ip link set lo up
        - ip link set switch up
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Connects both namespaces to br0 with veth pairs
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - ip netns exec pod1 ping -c 2 10.1.0.3
        - exit
    - says: Moves the ends after creating them, and gives the bridge a gateway address
      commands:
        - ssh worker-1
        - ip link add name switch type bridge
        - ip addr add 10.1.0.1/24 dev switch
        - ip link add in1 type veth peer name out1
        - ip link set in1 netns pod1
        - ip netns exec pod1 ip link set in1 name net0
        - ip netns exec pod1 ip address add 10.1.0.2/24 dev net0
        - ip netns exec pod1 ip link set lo up
        - ip netns exec pod1 ip link set net0 up
        - ip netns exec pod1 ip route add default via 10.1.0.1
        - ip link set dev out1 master switch up
        - ip link add in2 type veth peer name out2
        - ip link set in2 netns pod2
        - ip netns exec pod2 ip link set in2 name net0
        - ip netns exec pod2 ip address add 10.1.0.3/24 dev net0
        - ip netns exec pod2 ip link set lo up
        - ip netns exec pod2 ip link set net0 up
        - ip netns exec pod2 ip route add default via 10.1.0.1
        - ip link set dev out2 master switch up
        - ip link set switch up
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Lets the bridge learn both MAC addresses from pings to its own address
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - ip addr add 10.1.0.1/24 dev br0
        - ip netns exec pod1 ping -c 1 10.1.0.1
        - ip netns exec pod2 ping -c 1 10.1.0.1
        - exit
  wrong:
    - says: Joins the namespaces with one direct veth pair and leaves the bridge unused
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add one type veth peer name two
        - ip link set one netns pod1
        - ip link set two netns pod2
        - ip -n pod1 addr add 10.1.0.2/24 dev one
        - ip -n pod2 addr add 10.1.0.3/24 dev two
        - ip -n pod1 link set one up
        - ip -n pod2 link set two up
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Gives one of the node's ends an IP address, which the task forbids
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - ip addr add 10.1.0.12/32 dev veth2
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Assigns the addresses with /16 instead of /24
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/16 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/16 dev eth0
        - ip -n pod2 link set eth0 up
        - ip netns exec pod1 ping -c 1 10.1.0.3
        - exit
    - says: Gives the node end of the second pair an address, which the task forbids
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - ip addr add 169.254.1.1/32 dev veth2
        - ip netns exec pod1 ping -c 2 10.1.0.3
        - exit
    - says: Assigns 10.1.0.3/25 instead of /24 in pod2
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/25 dev eth0
        - ip -n pod2 link set eth0 up
        - ip netns exec pod1 ping -c 2 10.1.0.3
        - exit
    - says: Never pings from pod1, so the bridge is not taught both addresses
      commands:
        - ssh worker-1
        - ip link add br0 type bridge
        - ip link set br0 up
        - ip link add veth1 type veth peer name eth0 netns pod1
        - ip link set veth1 master br0
        - ip link set veth1 up
        - ip -n pod1 addr add 10.1.0.2/24 dev eth0
        - ip -n pod1 link set eth0 up
        - ip link add veth2 type veth peer name eth0 netns pod2
        - ip link set veth2 master br0
        - ip link set veth2 up
        - ip -n pod2 addr add 10.1.0.3/24 dev eth0
        - ip -n pod2 link set eth0 up
        - exit

survivors:
  word:4/9: a second ping teaches the bridge the same addresses
  twice:1: creating an interface again fails and changes nothing
  twice:2: creating an interface again fails and changes nothing
  twice:3: creating an interface again fails and changes nothing

redundant:
  ping: says whether it works; without an answer the bridge has learned too little as well
  bridge: tells one cable from a bridge, which the ports do too

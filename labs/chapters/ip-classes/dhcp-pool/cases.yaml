right:
  just-enough:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.107,12h --dhcp-option=option:router,10.30.0.1
  short-options:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 -F 10.30.0.100,10.30.0.199,12h -O 3,10.30.0.1
  logs-in:
    commands:
      - ssh worker-1
      - kill $(pidof dnsmasq)
      - ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
      - ip netns exec pc-3 dhcpcd -1 eth0
  pkill-netmask-and-daemon:
    commands:
      - ssh worker-1 pkill dnsmasq
      - ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,255.255.255.0,12h --dhcp-option=option:router,10.30.0.1
      - ssh worker-1 ip netns exec pc-3 dhcpcd eth0
  all-ask-again:
    edits:
      commands.sh: |
        +ssh worker-1 ip netns exec pc-1 dhcpcd -1 eth0
        +ssh worker-1 ip netns exec pc-2 dhcpcd -1 eth0
  configuration-file:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 'printf "port=0\ndhcp-range=10.30.0.100,10.30.0.199,12h\ndhcp-option=3,10.30.0.1\n" > /etc/dnsmasq.conf'
        +ssh worker-1 ip netns exec dhcp dnsmasq

wrong:
  does-not-ask-again:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec pc-3 dhcpcd -1 eth0
    fails: leased
  old-server-runs-on:
    edits:
      commands.sh: |
        -ssh worker-1 'kill $(pidof dnsmasq)'
    fails: leased
  address-by-hand:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec pc-3 dhcpcd -1 eth0
        +ssh worker-1 ip netns exec pc-3 ip addr flush dev eth0
        +ssh worker-1 ip netns exec pc-3 ip addr add 10.30.0.150/24 dev eth0
        +ssh worker-1 ip netns exec pc-3 ip route add default via 10.30.0.1
    fails: leased
  no-gateway:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h
    fails: leased
    message: leased/gateway
  gateway-by-hand:
    commands:
      - ssh worker-1 'kill $(pidof dnsmasq)'
      - ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.9
      - ssh worker-1 ip netns exec pc-3 dhcpcd -1 eth0
      - ssh worker-1 ip netns exec pc-3 ip route add default via 10.30.0.1
    fails: guests
    message: guests/gateway
  wrong-netmask:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,255.255.0.0,12h --dhcp-option=option:router,10.30.0.1
    fails: leased
  one-too-few:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.106,12h --dhcp-option=option:router,10.30.0.1
    fails: guests
  beyond-the-limit:
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        +ssh worker-1 ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.200,12h --dhcp-option=option:router,10.30.0.1
    fails: guests
    message: guests/range
  deletes-a-service:
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope
  first-pc-loses-its-gateway:
    edits:
      commands.sh: |
        +ssh worker-1 ip -n pc-1 route del default
    fails: leased
    message: leased/others

blind:
  right:
    - says: Restarts dnsmasq with the whole permitted range and lets pc-3 ask again
      commands:
        - ssh worker-1
        - kill 4002
        - ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        - ip netns exec pc-3 dhcpcd -1 eth0
        - exit
    - says: Serves exactly eight addresses with a shorter lease and a numeric option, and flushes pc-3 first
      commands:
        - ssh worker-1
        - kill -9 4002
        - ip netns exec dhcp dnsmasq --port=0 --interface=eth0 --dhcp-range=10.30.0.100,10.30.0.107,1h --dhcp-option=3,10.30.0.1
        - ip netns exec pc-3 ip addr flush dev eth0
        - ip netns exec pc-3 dhcpcd -1 eth0
        - exit
  wrong:
    - says: Serves seven addresses, although three PCs and five guests need eight
      commands:
        - ssh worker-1
        - kill 4002
        - ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.106,12h --dhcp-option=option:router,10.30.0.1
        - ip netns exec pc-3 dhcpcd -1 eth0
        - exit
    - says: Ends the range at 10.30.0.200, although the server may use addresses only up to 10.30.0.199
      commands:
        - ssh worker-1
        - kill 4002
        - ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.200,12h --dhcp-option=option:router,10.30.0.1
        - ip netns exec pc-3 dhcpcd -1 eth0
        - exit
    - says: Widens the pool but configures pc-3 by hand, although its address must be leased
      commands:
        - ssh worker-1
        - kill 4002
        - ip netns exec dhcp dnsmasq --port=0 --dhcp-range=10.30.0.100,10.30.0.199,12h --dhcp-option=option:router,10.30.0.1
        - ip netns exec pc-3 ip addr flush dev eth0
        - ip netns exec pc-3 ip addr add 10.30.0.150/24 dev eth0
        - ip netns exec pc-3 ip route replace default via 10.30.0.1
        - exit

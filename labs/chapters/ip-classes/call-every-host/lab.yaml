schema: workbook.lab/v2
version: 2
answer: commands
claims: [000-100, 000-102, 000-106, 000-108, 000-109]
level:
  series: ip-classes
  number: 3
  section: link-local
  draws: run
  begin: { prompt: ssh checkout ping -b -c 2 192.168.3.255 }
  example: |-
    ssh checkout ping -b -c 2 ADDRESS
    ssh checkout ip route add ADDRESS dev lan
cluster: { nodes: [{ name: checkout }], controllers: [service-account], bootstrap: minimal, heartbeats: once }
setUp:
  - |-
    ssh checkout '
    ip link add lan type bridge
    ip link set lan up
    for host in router phone-1 phone-2 printer; do
      ip netns add $host
      ip link add $host type veth peer name eth0 netns $host
      ip link set $host master lan up
      ip -n $host link set eth0 up
    done
    ip -n router addr add 192.168.0.1/22 dev eth0
    ip addr add 192.168.0.10/22 dev lan
    ip route replace default via 192.168.0.1
    ip -n printer link set eth0 address 02:00:00:00:00:09
    ip netns exec router dnsmasq --port=0 --dhcp-range=192.168.0.3,192.168.0.4
    for host in phone-1 phone-2 printer; do
      ip netns exec $host dhcpcd -1 eth0
      ip netns exec $host sysctl -w net.ipv4.icmp_echo_ignore_broadcasts=0 net.ipv4.ip_forward=0
    done'

picture:
  view: address-map
  scene: latest-ping
  node: checkout
  device: lan
  hosts:
    - { name: phone-1, icon: phone }
    - { name: phone-2, icon: phone }
    - { name: printer, icon: printer, unknown: true }
  goals:
    - { kind: find, hosts: [printer], check: found }
    - { kind: route, hosts: [printer], check: reachable }

checks:
  - { id: found, code: true }
  - { id: reachable, code: true }
prerequisites: { reachable: [found] }

right:
  - says: Silences ARP on web-1, adds the VIP to web-2 and switches it to direct routing
    commands: |
      ssh worker-1
      ip netns exec web-1 sysctl -w net.ipv4.conf.all.arp_ignore=1
      ip netns exec web-1 sysctl -w net.ipv4.conf.all.arp_announce=2
      ip -n web-2 addr add 172.30.5.100/32 dev lo
      ip netns exec director ipvsadm -e -t 172.30.5.100:80 -r 172.30.5.12:80 -g -w 1
      ip -n client neigh flush all
      ip netns exec client nc -zv -w 1 172.30.5.100 80
      exit
  - says: Sets the ARP options on eth0 and adds web-2 again
    commands: |
      ssh worker-1
      ip netns exec web-1 sysctl -w net.ipv4.conf.eth0.arp_ignore=2
      ip netns exec web-1 sysctl -w net.ipv4.conf.eth0.arp_announce=2
      ip -n web-2 addr add 172.30.5.100/32 dev lo
      ip netns exec director ipvsadm -d -t 172.30.5.100:80 -r 172.30.5.12:80
      ip netns exec director ipvsadm -a -t 172.30.5.100:80 -r 172.30.5.12:80 -g -w 1
      ip -n client neigh flush all
      ip netns exec client nc -zv -w 1 172.30.5.100 80
      exit
wrong:
  - says: Leaves arp_announce unset, so web-1 claims the VIP in ARP requests
    commands: |
      ssh worker-1
      ip netns exec web-1 sysctl -w net.ipv4.conf.all.arp_ignore=1
      ip -n web-2 addr add 172.30.5.100/32 dev lo
      ip netns exec director ipvsadm -e -t 172.30.5.100:80 -r 172.30.5.12:80 -g -w 1
      ip -n client neigh flush all
      ip netns exec client nc -zv -w 1 172.30.5.100 80
      exit
  - says: Removes web-2 from the service, although each server must get half of the connections
    commands: |
      ssh worker-1
      ip netns exec web-1 sysctl -w net.ipv4.conf.all.arp_ignore=1
      ip netns exec web-1 sysctl -w net.ipv4.conf.all.arp_announce=2
      ip -n web-2 addr add 172.30.5.100/32 dev lo
      ip netns exec director ipvsadm -d -t 172.30.5.100:80 -r 172.30.5.12:80
      ip -n client neigh flush all
      ip netns exec client nc -zv -w 1 172.30.5.100 80
      exit
  - says: Sets the ARP options only on lo, so web-1 still claims the VIP on eth0
    commands: |
      ssh worker-1
      ip netns exec web-1 sysctl -w net.ipv4.conf.lo.arp_ignore=1
      ip netns exec web-1 sysctl -w net.ipv4.conf.lo.arp_announce=2
      ip -n web-2 addr add 172.30.5.100/32 dev lo
      ip netns exec director ipvsadm -e -t 172.30.5.100:80 -r 172.30.5.12:80 -g -w 1
      ip -n client neigh flush all
      ip netns exec client nc -zv -w 1 172.30.5.100 80
      exit

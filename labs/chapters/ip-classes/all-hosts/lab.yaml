schema: workbook.lab/v2
version: 2
seed: 1108
answer: commands
views: [network, address]
setUp:
  - ssh worker-1 'ip netns add switch; ip -n switch link add br0 type bridge; ip -n switch link set br0 up; ip netns add monitor; ip -n monitor link set lo up; ip -n monitor link add eth0 type veth peer name to-monitor netns switch; ip -n switch link set to-monitor master br0 up; ip -n monitor link set eth0 up; ip -n monitor addr add 10.40.0.2/24 dev eth0; ip netns add camera-1; ip -n camera-1 link set lo up; ip -n camera-1 link add eth0 type veth peer name to-camera-1 netns switch; ip -n switch link set to-camera-1 master br0 up; ip -n camera-1 link set eth0 up; ip -n camera-1 addr add 10.40.0.11/24 dev eth0; ip netns add camera-2; ip -n camera-2 link set lo up; ip -n camera-2 link add eth0 type veth peer name to-camera-2 netns switch; ip -n switch link set to-camera-2 master br0 up; ip -n camera-2 link set eth0 up; ip -n camera-2 addr add 10.40.0.12/24 dev eth0; ip netns add vault; ip -n vault link set lo up; ip -n vault link add eth0 type veth peer name to-vault netns switch; ip -n switch link set to-vault master br0 up; ip -n vault link set eth0 up; ip -n vault addr add 10.40.0.50/24 dev eth0; ip netns exec vault sysctl -qw net.ipv4.icmp_echo_ignore_broadcasts=0; ip netns add router; ip -n router link set lo up; ip netns add web; ip -n web link set lo up; ip -n web link add eth0 type veth peer name eth1 netns router; ip -n web link set eth0 up; ip -n router link set eth1 up; ip -n router addr add 198.51.100.1/24 dev eth1; ip -n web addr add 198.51.100.10/24 dev eth0; ip -n web route add default via 198.51.100.1; ip -n monitor link add eth1 type veth peer name eth0 netns router; ip -n monitor addr add 10.41.0.2/24 dev eth1; ip -n router addr add 10.41.0.1/24 dev eth0; ip -n monitor link set eth1 up; ip -n router link set eth0 up; ip -n monitor route add default via 10.41.0.1'
  - sleep 45
durationSeconds: 60

picture:
  view: trials
  # Without a reply, a command prints the reason, which stays covered until the learner has seen it.
  trials:
    - from: monitor
      to: camera-1
      label: 224.0.0.1
      command: >-
        ssh worker-1 'ip netns exec monitor ping -c 2 -W 1 224.0.0.1 | grep -o "from 10.40.0.11" || {
        ip -n monitor route get 224.0.0.1 | grep -o "via .* eth1" ||
        ip netns exec camera-1 sysctl -a | grep -o "icmp_echo_ignore.* = 1"; false; }'
    - from: monitor
      to: camera-2
      label: 224.0.0.1
      command: >-
        ssh worker-1 'ip netns exec monitor ping -c 2 -W 1 224.0.0.1 | grep -o "from 10.40.0.12" || {
        ip -n monitor route get 224.0.0.1 | grep -o "via .* eth1" ||
        ip netns exec camera-2 sysctl -a | grep -o "icmp_echo_ignore.* = 1"; false; }'
    - from: monitor
      to: vault
      label: 224.0.0.1
      command: ssh worker-1 ip netns exec monitor ping -c 2 -W 1 224.0.0.1 | grep -o 'from 10.40.0.50'
      fails: true
  facts:
    route:
      source: worker-1
      value: via 10.41.0.1 dev eth1
      look: ssh worker-1 ip -n monitor route get 224.0.0.1
      hides: [trial 1, trial 2]
    ignored:
      source: worker-1
      value: icmp_echo_ignore_broadcasts = 1
      look: ssh worker-1 'for n in 1 2; do ip netns exec camera-$n sysctl -a | grep icmp; done'
      hides: [trial 1, trial 2]
checks:
  - { id: cameras, points: 2, code: true }
  - { id: vault, guard: true, code: true }
  - { id: unicast, guard: true, code: true }
  - { id: others, scope: true }

replies:
  mayBreak: [vault]
  milestones:
    - check: cameras
      message: route
      command: ssh worker-1 ip -n monitor route get 224.0.0.1
      matches: dev eth0
    - check: cameras
      message: listens
      each: [camera-1, camera-2]
      command: ssh worker-1 ip netns exec <<id>> sysctl net.ipv4.icmp_echo_ignore_broadcasts
      matches: 0$

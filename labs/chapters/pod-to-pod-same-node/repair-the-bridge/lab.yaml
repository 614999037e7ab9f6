schema: workbook.lab/v2
version: 2
seed: 2905
answer: commands
setUp:
  - ssh worker-1 'ip link add br0 type bridge; ip link set br0 up; ip link add br1 type bridge; ip link set br1 up; ip netns add api; ip -n api link set lo up; ip link add veth-api type veth peer name eth0 netns api; ip link set veth-api master br0 up; ip -n api addr add 10.6.0.2/24 dev eth0; ip -n api link set eth0 up; ip netns add cache; ip -n cache link set lo up; ip link add veth-cache type veth peer name eth0 netns cache; ip link set veth-cache master br0 up; ip -n cache addr add 10.6.0.3/24 dev eth0; ip -n cache link set eth0 up; ip netns add db; ip -n db link set lo up; ip link add veth-db type veth peer name eth0 netns db; ip link set veth-db master br0 up; ip -n db addr add 10.6.0.4/24 dev eth0; ip -n db link set eth0 up; ip netns add queue; ip -n queue link set lo up; ip link add veth-queue type veth peer name eth0 netns queue; ip link set veth-queue master br0 up; ip -n queue addr add 10.6.0.5/24 dev eth0; ip -n queue link set eth0 up; ip link set veth-cache down; ip link set veth-db master br1; ip -n queue neigh add 10.6.0.2 lladdr 02:42:0a:06:00:99 dev eth0'
  - sleep 45
durationSeconds: 60

replayPictures:
  - { view: journey, for: [cache, db, queue] }

picture:
  view: packets
  calls:
    - { from: "worker-1:api", via: br0, to: "worker-1:cache" }
    - { from: "worker-1:api", via: br0, to: "worker-1:db" }
    - { from: "worker-1:api", via: br0, to: "worker-1:queue" }
  facts:
    down:
      source: worker-1
      value: [veth-cache*DOWN, veth-cache*disabled]
      look: ssh worker-1 ip link
      hides: [call 1]
    bridge: { source: worker-1, value: veth-db*master br1, look: ssh worker-1 ip link, hides: [call 2] }
    neighbor:
      source: worker-1
      value: "02:42:0a:06:00:99"
      look: ssh worker-1 'ip -n queue addr; ip -n queue neigh'
      hides: [call 3]

checks:
  - { id: cache, points: 2, code: true }
  - { id: db, points: 2, code: true }
  - { id: queue, points: 2, code: true }
  - { id: others, scope: true }

replies:
  mayBreak: [queue/addresses]

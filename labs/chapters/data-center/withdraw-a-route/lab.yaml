schema: workbook.lab/v2
seed: 5601
answer: commands
cluster: { workers: 1 }
reducedCluster: true
setUp:
  - ssh worker-1 'for n in client router lb-1 lb-2 lb-3 web; do ip netns add $n; ip -n $n link set lo up; done; ip -n router link add br0 type bridge; ip -n router addr add 10.40.0.1/24 dev br0; ip -n router link set br0 up'
  - ssh worker-1 'for n in client lb-1 lb-2 lb-3 web; do ip -n $n link add eth0 type veth peer name to-$n netns router; ip -n $n link set eth0 up; ip -n router link set to-$n up; done'
  - ssh worker-1 'ip -n router addr add 198.51.100.1/24 dev to-client; ip -n client addr add 198.51.100.2/24 dev eth0; ip -n client route add default via 198.51.100.1; ip netns exec router sysctl -qw net.ipv4.fib_multipath_hash_policy=1'
  - ssh worker-1 'for i in 1 2 3; do ip -n lb-$i addr add 10.40.0.1$i/24 dev eth0; done; ip -n web addr add 10.40.0.50/24 dev eth0; for n in lb-1 lb-2 lb-3 web; do ip -n router link set to-$n master br0; ip -n $n addr add 203.0.113.80/32 dev lo; done; ip -n web route add default via 10.40.0.1; ip netns exec web nc -lk 443 &'
  - ssh worker-1 'for n in lb-1 lb-3; do ip netns exec $n ipvsadm -A -t 203.0.113.80:443 -s rr; ip netns exec $n ipvsadm -a -t 203.0.113.80:443 -r 10.40.0.50 -g; done'
  - |-
    ssh worker-1 'cat > router.conf' <<'EOF'
    protocol device {}
    protocol kernel { ipv4 { export all; }; merge paths on; }
    template bgp director {
      local as 65000;
      hold time 240;
      ipv4 { import all; export none; };
    }
    protocol bgp lb1 from director { neighbor 10.40.0.11 as 65001; }
    protocol bgp lb2 from director { neighbor 10.40.0.12 as 65001; }
    protocol bgp lb3 from director { neighbor 10.40.0.13 as 65001; }
    EOF
  - |-
    ssh worker-1 'cat > lb-1.conf' <<'EOF'
    protocol device {}
    protocol direct { ipv4; interface "lo"; }
    protocol static { ipv4; route 0.0.0.0/0 via 10.40.0.1; }
    protocol kernel { ipv4 { export where source = RTS_STATIC; }; }
    protocol bgp uplink {
      local as 65001;
      neighbor 10.40.0.1 as 65000;
      ipv4 { import none; export where net = 203.0.113.80/32; };
    }
    EOF
  - ssh worker-1 'cp lb-1.conf lb-2.conf; cp lb-1.conf lb-3.conf; for n in router lb-1 lb-2 lb-3; do ip netns exec $n bird -c $n.conf -s $n.ctl; done'
  - sleep 2
durationSeconds: 1

picture:
  view: shares
  command: ssh worker-1 ip netns exec client nc -zv -w 1 203.0.113.80 443
  service: router
  among: directors
  splits:
    - { label: "203.0.113.80:443", count: 18, wanted: { lb-1: some, lb-2: 0, lb-3: some } }
    - label: 203.0.113.80:443
      count: 12
      wanted: { lb-1: 0, lb-2: 0, lb-3: 12 }
      after: [ssh worker-1 ip -n lb-1 link set eth0 down, sleep 10]
  facts:
    empty:
      source: worker-1
      value: ["InActConn\n\n", "InActConn\n*lb-3", "InActConn\nIP Virtual"]
      look: ssh worker-1 'for n in lb-1 lb-2 lb-3; do echo $n; ip netns exec $n ipvsadm -Ln; done'
      hides: [directors]
checks:
  - id: withdrawn
    points: 2
    conditions:
      - command: &hops ssh worker-1 ip -n router route show 203.0.113.80/32 | grep -o '10.40.0.[0-9]*' | sort | xargs
        matches: ^10.40.0.11 10.40.0.13$
      - message: withdrawn/connects
        command: &connections ssh worker-1 'for i in $(seq 6); do ip netns exec client nc -zv -w 1 203.0.113.80 443; done' 2>&1 | grep -c open
        matches: ^6$
  - id: failover
    points: 2
    conditions:
      - each: { lb-1: 10.40.0.13, lb-3: 10.40.0.11 }
        after: [ssh worker-1 ip -n <<id>> link set eth0 down, sleep 10]
        command: *hops
        matches: ^<<value>>$
      - message: failover/returns
        after: [ssh worker-1 ip -n lb-1 link set eth0 down, sleep 10, ssh worker-1 ip -n lb-1 link set eth0 up, sleep 1]
        command: *hops
        matches: ^10.40.0.11 10.40.0.13$
  - { id: others, scope: true }
prerequisites: { failover: [withdrawn] }

replies:
  harms: [withdrawn/connects]
  milestones:
    - check: withdrawn
      message: healthy
      each: { lb-1: 10.40.0.11, lb-3: 10.40.0.13 }
      command: ssh worker-1 ip -n router route show 203.0.113.80/32
      matches: <<value>>
    - check: failover
      message: hold
      command: ssh worker-1 cat router.conf
      matches: hold time ([3-9]|10);

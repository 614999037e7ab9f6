schema: workbook.lab/v2
version: 2
seed: 373
answer: predictions
claims: [003-170, 003-171, 003-172, 003-173, 003-174, 003-175, 003-198]
simulatedOnly: answers
cluster:
  workers: 1
  outside:
    - { name: shop, ip: 198.51.100.7, ports: [80] }
    - { name: news, ip: 198.51.100.8, ports: [80] }
  internet: { addresses: { worker-1: 203.0.113.11 } }
reducedCluster: true
setUp:
  - ssh worker-1 'ip link add lan type bridge; ip link set lan up; ip addr add 10.9.0.1/24 dev lan'
  - ssh worker-1 'ip netns add desk; ip link add desk type veth peer name eth0 netns desk; ip link set desk up master lan; ip -n desk addr add 10.9.0.2/24 dev eth0; ip -n desk link set eth0 up; ip -n desk route add default via 10.9.0.1'
  - ssh worker-1 'ip netns add phone; ip link add phone type veth peer name eth0 netns phone; ip link set phone up master lan; ip -n phone addr add 10.9.0.3/24 dev eth0; ip -n phone link set eth0 up; ip -n phone route add default via 10.9.0.1'
  - ssh worker-1 'ip netns add tablet; ip link add tablet type veth peer name eth0 netns tablet; ip link set tablet up master lan; ip -n tablet addr add 10.9.0.4/24 dev eth0; ip -n tablet link set eth0 up; ip -n tablet route add default via 10.9.0.1'
  - ssh worker-1 'iptables -t nat -A POSTROUTING -s 10.9.0.0/24 -o eth0 -j MASQUERADE'

predictions:
  - id: ports
    kind: table
    rows: [desk-shop, phone-shop, phone-news, tablet-shop, desk-news]
    columns:
      - { id: shared, kind: choice, options: [kept, another] }
      - { id: own, kind: choice, options: [kept, another] }
  - { id: callers, kind: number, unit: count }

runs:
  # Every call comes from port 40009: traceroute -T takes 40000 + 3 × hop, and both servers are three hops away.
  - each:
      shared:
        before: []
        after:
          - observe: callers
            cel: >-
              [stdout.findAll("src=198.51.100.7 dst=\\S+")].map(callers,
                size(callers.transformList(at, caller, callers.indexOf(caller) == at, caller)))[0]
      own:
        before:
          - { remark: no-replies }
          - ssh worker-1 'iptables -t nat -I POSTROUTING -s 10.9.0.2 -o eth0 -j SNAT --to-source 192.168.64.100'
          - ssh worker-1 'iptables -t nat -I POSTROUTING -s 10.9.0.3 -o eth0 -j SNAT --to-source 192.168.64.101'
          - ssh worker-1 'iptables -t nat -I POSTROUTING -s 10.9.0.4 -o eth0 -j SNAT --to-source 192.168.64.102'
        after: []
    steps:
      - <<before>>
      - ssh worker-1 'ip netns exec desk traceroute -n -f 3 -q 1 -T 198.51.100.7'
      - ssh worker-1 'ip netns exec phone traceroute -n -f 3 -q 1 -T 198.51.100.7'
      - ssh worker-1 'ip netns exec phone traceroute -n -f 3 -q 1 -T 198.51.100.8'
      - ssh worker-1 'ip netns exec tablet traceroute -n -f 3 -q 1 -T 198.51.100.7'
      - ssh worker-1 'ip netns exec desk traceroute -n -f 3 -q 1 -T 198.51.100.8'
      - ssh worker-1 'conntrack -L'
      - observe: ports/<<call>>/<<id>>
        each:
          desk-shop: { call: desk-shop, ends: src=10.9.0.2 dst=198.51.100.7 }
          phone-shop: { call: phone-shop, ends: src=10.9.0.3 dst=198.51.100.7 }
          phone-news: { call: phone-news, ends: src=10.9.0.3 dst=198.51.100.8 }
          tablet-shop: { call: tablet-shop, ends: src=10.9.0.4 dst=198.51.100.7 }
          desk-news: { call: desk-news, ends: src=10.9.0.2 dst=198.51.100.8 }
        cel: 'stdout.matches("<<ends>> sport=40009 .* dport=40009 ") ? "kept" : "another"'
      - <<after>>

checks:
  - id: shared
    points: 5
    prediction: ports
    columns: [shared]
    diagnoses:
      - cell: phone-shop/shared
        answer: kept
        message: addresses-only
        misconception: glossary/addresses-only
      - cell: tablet-shop/shared
        answer: kept
        message: addresses-only
        misconception: glossary/addresses-only
      - cell: desk-news/shared
        answer: another
        message: other-server
        misconception: glossary/ports-are-used-up
  - { id: own, points: 2, prediction: ports, columns: [own] }
  - id: callers
    points: 2
    prediction: callers
    diagnoses:
      - { answer: 3, message: three, misconception: glossary/addresses-only }

schema: workbook.lab/v2
version: 4
seed: 332
answer: commands
kind: fault injection
claims: [003-117, 003-118, 003-120, 003-124, 003-128]
simulatedOnly: commands
cluster:
  workers: 5
  outside:
    - { name: partner, ip: 198.51.100.7, ports: [80], tellsCaller: true }
    - { name: other, ip: 192.0.2.44, ports: [80] }
  internet:
    addresses:
      worker-1: 203.0.113.11
      worker-2: 203.0.113.12
      worker-3: 203.0.113.13
      worker-5: 203.0.113.15
setUp:
  - kubectl apply -f clients.yaml
  - sleep 10
  - ssh worker-1 iptables -t nat -D IP-MASQ-AGENT -j MASQUERADE
  - ssh worker-2 ip route del default
  - ssh worker-3 iptables -I FORWARD -s 10.244.0.0/16 -d 198.51.100.0/24 -j DROP
  - ssh worker-5 iptables -t nat -I POSTROUTING -s 10.244.0.0/16 -d 198.51.100.7/32 -p tcp -j MASQUERADE --to-ports 40000-40001
  - kubectl exec client-5 -- curl -s -m 2 198.51.100.7
  - kubectl exec client-5 -- curl -s -m 2 198.51.100.7

foundInCluster: [causes]
predictions:
  - id: causes
    kind: table
    rows: [worker-1, worker-2, worker-3, worker-4, worker-5]
    columns:
      - { id: cause, kind: choice, options: [pod-address, no-route, firewall, no-public, no-port] }

replayPictures:
  - { view: journey, for: [worker-1, worker-2, worker-3, worker-5] }

picture:
  view: packets
  calls:
    - { from: client-1, to: internet, command: &call curl -s -m 2 198.51.100.7 }
    - { from: client-2, to: internet, command: *call, later: true }
    - { from: client-3, to: internet, command: *call, later: true }
    - { from: client-5, to: internet, command: *call, count: 3, later: true }
  facts:
    masquerade:
      source: worker-1
      value: IP-MASQ-AGENT*RETURN
      lacks: IP-MASQ-AGENT -j MASQUERADE
      look: ssh worker-1 'ip route; iptables -S FORWARD; iptables -t nat -S'
      hides: [call 1]
    route:
      source: worker-2
      value: 10.244.0.0/24 via
      lacks: default via
      look: ssh worker-2 'ip route; iptables -S FORWARD; iptables -t nat -S'
      hides: [call 2]
    firewall:
      source: worker-3
      value: 198.51.100.0/24
      look: ssh worker-3 'ip route; iptables -S FORWARD; iptables -t nat -S'
      hides: [call 3]
    ports:
      source: worker-5
      value: 40000-40001
      look: ssh worker-5 'ip route; iptables -S FORWARD; iptables -t nat -S'
      hides: [call 4]

checks:
  - id: causes
    points: 5
    prediction: causes
    diagnoses:
      - cell: worker-1/cause
        answer: no-public
        message: gateway-does-it
        misconception: egress/gateway-knows-pods
      - cell: worker-4/cause
        answer: pod-address
        message: gateway-is-enough
        misconception: egress/gateway-is-enough
      - cell: worker-5/cause
        answer: firewall
        message: not-a-firewall
        misconception: egress/silence-is-a-firewall
  - { id: worker-1, points: 2, code: true }
  - { id: worker-2, points: 2, code: true }
  - { id: worker-3, points: 2, code: true }
  - { id: worker-5, points: 2, code: true }
  - { id: inside, guard: true, critical: true, code: true }

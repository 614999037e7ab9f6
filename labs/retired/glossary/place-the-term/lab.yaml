schema: workbook.lab/v2
seed: 371
answer: predictions
kind: packet-trace prediction
claims: [003-02, 003-170, 003-173, 003-175, 003-176, 003-183, 003-191, 003-197]
simulatedOnly: answers
cluster:
  outside:
    - { name: server, ip: 198.51.100.7, ports: [80] }
  internet: { addresses: { worker-1: 203.0.113.11, worker-2: 203.0.113.12 } }
reducedCluster: true
setUp:
  - kubectl apply -f shop.yaml
  - kubectl wait --for=condition=Ready pods --all --timeout=30s
  - sleep 2
  - ssh worker-1 ping -c 1 192.168.64.4

predictions:
  - id: places
    kind: table
    rows: [destination-nat, source-nat, memory, default-route, forwarding, bridge, virtual, public]
    columns:
      - { id: client, kind: mark }
      - { id: worker-1, kind: mark }
      - { id: worker-2, kind: mark }
      - { id: gateway, kind: mark }

runs:
  - steps:
      - kubectl exec client -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 10.96.0.50
      - kubectl exec client -- curl -sS -m 2 -o /dev/null -w 'HTTP %{http_code}\n' 198.51.100.7
      # How each term shows in a step of a packet.
      - observe: places/<<id>>
        each:
          destination-nat: p.decision == "translated" && p.row.contains(" DNAT ")
          source-nat: p.decision == "translated" && p.row.matches(" (SNAT|MASQUERADE)\\b")
          memory: p.kind == "TCP S." && p.decision == "translated"
          default-route: p.kind == "TCP S" && p.step == "route" && p.row.startsWith("default")
          forwarding: p.kind == "TCP S" && p.step == "FORWARD"
          bridge: p.kind == "TCP S" && p.step == "bridge"
          virtual: p.kind == "TCP S" && p.destination == "10.96.0.50"
          public: p.kind == "TCP S" && p.source.startsWith("203.0.113.")
        cel: '["client", "worker-1", "worker-2", "gateway"].filter(place, packets.exists(p, p.at == place && <<value>>))'

checks:
  - id: nat
    points: 4
    prediction: places
    rows: [destination-nat, source-nat, memory]
    diagnoses:
      - cell: destination-nat/gateway
        answer: yes
        message: source-changes
        misconception: glossary/addresses-only
  - { id: ways, points: 4, prediction: places, rows: [default-route, forwarding, bridge] }
  - id: addresses
    points: 2
    prediction: places
    rows: [virtual, public]
    diagnoses:
      - cell: virtual/worker-2
        answer: yes
        message: not-a-machine
        misconception: glossary/always-on-a-device

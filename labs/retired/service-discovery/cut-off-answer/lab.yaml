schema: workbook.lab/v2
seed: 54
answer: predictions
kind: packet-trace prediction
views: [network, cluster]
claims: [000-32, 000-33]
cluster: { workers: 1 }
reducedCluster: true
setUp:
  - kubectl apply -f many.yaml
  - kubectl run tools --image=curlimages/curl:8.16.0 --command -- sleep 100000
  - sleep 10

predictions:
  - { id: packets, kind: order, steps: [handshake, full-answer, udp-query, tcp-query, truncated] }
  - { id: largest, kind: number, unit: count }
  - id: transport
    kind: table
    rows: ["20", "40", "100"]
    columns:
      - { id: plain, kind: choice, options: [udp, tcp] }
      - { id: edns, kind: choice, options: [udp, tcp] }

checks:
  - id: packets
    points: 3
    prediction: packets
    before: [[udp-query, truncated], [truncated, handshake], [handshake, tcp-query], [tcp-query, full-answer]]
    diagnoses:
      - { pair: [udp-query, handshake], message: tcp-first, misconception: service-discovery/tcp-at-once }
      - { pair: [tcp-query, full-answer], message: rest-only, misconception: service-discovery/rest-follows }
  - id: largest
    points: 2
    prediction: largest
    diagnoses:
      - { answer: 32, message: whole-packet, misconception: service-discovery/header-is-free }
  - id: transport
    points: 3
    prediction: transport
    diagnoses:
      - { cell: 40/plain, answer: udp, message: udp-only, misconception: service-discovery/dns-is-udp }
      - { cell: 100/plain, answer: udp, message: udp-only, misconception: service-discovery/dns-is-udp }
      - { cell: 100/edns, answer: udp, message: udp-only, misconception: service-discovery/dns-is-udp }

schema: workbook.lab/v2
seed: 113
answer: predictions
kind: packet-trace prediction
claims: [000-102, 000-103, 000-104, 000-105, 000-107, 003-185, 003-186, 003-187, 003-188]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f pods.yaml]
settleSeconds: 60
durationSeconds: 1

predictions:
  - id: meanings
    kind: classes
    items: [route-prefix, dhcp-source, packet-to-it, listen]
    classes: [all-local, every-destination, no-address-yet, never]
  - id: packets
    kind: table
    rows: [0.0.0.0, 255.255.255.255]
    columns:
      - { id: source, kind: choice, options: [yes, no] }
      - { id: destination, kind: choice, options: [yes, no] }
  - id: hops
    kind: table
    rows: [11.0.0.1, 10.1.200.3, 10.0.0.1, 192.0.2.9, 10.2.0.1]
    columns:
      - { id: hop, kind: choice, options: [gateway, east, north] }
  - id: reach
    kind: table
    rows: [same-pod, other-pod]
    columns:
      - { id: localhost, kind: choice, options: [yes, no] }
      - { id: pod-ip, kind: choice, options: [yes, no] }

checks:
  - id: meanings
    points: 2
    prediction: meanings
    diagnoses:
      - cell: packet-to-it
        answer: every-destination
        message: destination
        misconception: ip-classes/zero-is-a-destination
      - cell: listen
        answer: every-destination
        message: listens-everywhere
        misconception: ip-classes/zero-is-a-destination
  - id: packets
    points: 2
    prediction: packets
    diagnoses:
      - cell: 0.0.0.0/destination
        answer: yes
        message: zero
        misconception: ip-classes/zero-is-a-destination
  - id: hops
    points: 3
    prediction: hops
    diagnoses:
      - cell: 10.1.200.3/hop
        answer: gateway
        message: first-match
        misconception: ip-classes/default-route-wins
      - { cell: 10.1.200.3/hop, answer: east, message: shorter, misconception: ip-classes/default-route-wins }
  - id: reach
    points: 2
    prediction: reach
    diagnoses:
      - cell: other-pod/localhost
        answer: yes
        message: loopback
        misconception: ip-classes/loopback-is-the-node

schema: workbook.lab/v2
seed: 333
answer: predictions
claims: [000-88, 002-08, 003-119, 003-171]
simulatedOnly: answers
cluster:
  workers: 4
  internet: { addresses: { worker-1: 203.0.113.11, worker-2: 203.0.113.12 }, natGateway: 203.0.113.100 }
  outside:
    - { name: partner, ip: 198.51.100.7, ports: [80], tellsCaller: true }
    - { name: office, ip: 10.9.0.7, ports: [80], tellsCaller: true }
reducedCluster: true
setUp: [kubectl apply -f pods.yaml, sleep 10]

predictions:
  - id: seen
    kind: table
    rows: [red, green, blue, white, agent]
    columns:
      - { id: address, kind: choice, options: [pod, private, own, shared] }
  - id: list
    kind: many
    options: [10.244.0.0/16, 192.168.64.0/24, 203.0.113.11, 203.0.113.12, 203.0.113.100]
  - id: grows
    kind: table
    rows: [public, private]
    columns:
      - { id: changes, kind: choice, options: [yes, no] }
  - id: office
    kind: table
    rows: [red, blue, agent]
    columns:
      - { id: address, kind: choice, options: [pod, private, own, shared] }

runs:
  # Both servers respond with the address that they see.
  - each:
      seen/red: red -- curl -sS -m 2 198.51.100.7
      seen/green: green -- curl -sS -m 2 198.51.100.7
      seen/blue: blue -- curl -sS -m 2 198.51.100.7
      seen/white: white -- curl -sS -m 2 198.51.100.7
      seen/agent: agent -- curl -sS -m 2 198.51.100.7
      office/red: red -- curl -sS -m 2 10.9.0.7
      office/blue: blue -- curl -sS -m 2 10.9.0.7
      office/agent: agent -- curl -sS -m 2 10.9.0.7
    steps:
      - kubectl exec <<value>>
      - observe: <<id>>/address
        cel: 'stdout == "203.0.113.100" ? "shared" : stdout.startsWith("203.") ? "own" : stdout.startsWith("10.") ? "pod" : "private"'
  - steps:
      - kubectl exec red -- curl -sS -m 2 198.51.100.7
      - kubectl exec green -- curl -sS -m 2 198.51.100.7
      - kubectl exec blue -- curl -sS -m 2 198.51.100.7
      - kubectl exec white -- curl -sS -m 2 198.51.100.7
      - kubectl exec agent -- curl -sS -m 2 198.51.100.7
      - observe: list
        cel: >-
          ["203.0.113.100", "203.0.113.11", "203.0.113.12"].filter(address, results.exists(r, r.stdout == address))
          + ["10.244.0.0/16", "192.168.64.0/24"].filter(range, results.exists(r, cidr(range).containsIP(r.stdout)))
  - each:
      public: { one: red, other: green }
      private: { one: blue, other: white }
    steps:
      - { show: kubectl get pods -o wide }
      - kubectl exec <<one>> -- curl -sS -m 2 198.51.100.7
      - kubectl exec <<other>> -- curl -sS -m 2 198.51.100.7
      - observe: grows/<<id>>/changes
        cel: stdout != results[0].stdout

checks:
  - id: seen
    points: 5
    prediction: seen
    diagnoses:
      - { cell: "*/address", answer: pod, message: as-pod, misconception: egress/pods-are-seen }
      - { cell: "*/address", answer: private, message: as-node, misconception: egress/one-translation }
      - cell: red/address
        answer: shared
        message: one-for-all
        misconception: egress/cluster-has-one-address
      - cell: green/address
        answer: shared
        message: one-for-all
        misconception: egress/cluster-has-one-address
  - id: list
    points: 3
    prediction: list
    diagnoses:
      - { answer: 10.244.0.0/16, misconception: egress/pods-are-seen }
  - { id: grows, points: 2, prediction: grows }
  - id: office
    points: 3
    prediction: office
    diagnoses:
      - { cell: red/address, answer: own, message: always, misconception: egress/always-translated }
      - { cell: red/address, answer: shared, message: always, misconception: egress/always-translated }
      - { cell: blue/address, answer: own, message: always, misconception: egress/always-translated }
      - { cell: blue/address, answer: shared, message: always, misconception: egress/always-translated }
      - { cell: agent/address, answer: own, message: always, misconception: egress/always-translated }
      - { cell: agent/address, answer: shared, message: always, misconception: egress/always-translated }

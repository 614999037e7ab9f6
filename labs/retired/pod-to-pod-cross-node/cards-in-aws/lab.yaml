schema: workbook.lab/v2
version: 2
seed: 304
answer: predictions
views: [address, network]
claims: [003-60, 003-62, 003-63, 003-65]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true

predictions:
  - id: limits
    kind: table
    rows: [t3.small, m5.large, m5.xlarge]
    columns:
      - { id: pods, kind: number, unit: count }
  - id: cards
    kind: table
    rows: ["1", "9", "10"]
    columns:
      - { id: card, kind: number, unit: count }
      - { id: addresses, kind: number, unit: count }
  - { id: range, kind: choice, options: [10.0.7.0/24, 10.0.7.16/29, 10.0.7.0/25, none] }

checks:
  - id: limits
    points: 3
    prediction: limits
    diagnoses:
      - cell: t3.small/pods
        answer: "3"
        message: card-each
        misconception: pod-to-pod-cross-node/card-for-each-pod
      - cell: m5.large/pods
        answer: "3"
        message: card-each
        misconception: pod-to-pod-cross-node/card-for-each-pod
      - cell: m5.xlarge/pods
        answer: "4"
        message: card-each
        misconception: pod-to-pod-cross-node/card-for-each-pod
      - cell: t3.small/pods
        answer: "12"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
      - cell: m5.large/pods
        answer: "30"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
      - cell: m5.xlarge/pods
        answer: "60"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
      - cell: t3.small/pods
        answer: "14"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
      - cell: m5.large/pods
        answer: "32"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
      - cell: m5.xlarge/pods
        answer: "62"
        message: every-address
        misconception: pod-to-pod-cross-node/every-address-is-free
  - id: card
    points: 3
    prediction: cards
    columns: [card]
    diagnoses:
      - cell: 10/card
        answer: "10"
        message: card-each
        misconception: pod-to-pod-cross-node/card-for-each-pod
      - cell: 1/card
        answer: "1"
        message: when-full
        misconception: pod-to-pod-cross-node/cards-come-when-needed
      - cell: 9/card
        answer: "1"
        message: when-full
        misconception: pod-to-pod-cross-node/cards-come-when-needed
      - cell: 10/card
        answer: "2"
        message: when-full
        misconception: pod-to-pod-cross-node/cards-come-when-needed
  - { id: addresses, points: 2, prediction: cards, columns: [addresses] }
  - id: range
    points: 2
    prediction: range
    diagnoses:
      - { answer: 10.0.7.0/24, misconception: pod-to-pod-cross-node/always-a-range }
      - { answer: 10.0.7.16/29, misconception: pod-to-pod-cross-node/always-a-range }
      - { answer: 10.0.7.0/25, misconception: pod-to-pod-cross-node/always-a-range }

schema: workbook.lab/v2
seed: 305
answer: predictions
views: [address, network]
claims: [003-51, 003-65]
simulatedOnly: answers
reducedCluster: true

predictions:
  - { id: range, kind: text }
  - id: sizes
    kind: table
    rows: ["24", "26"]
    columns:
      - { id: nodes, kind: number, unit: count }
      - { id: pods, kind: number, unit: count }

checks:
  - id: range
    points: 2
    prediction: range
    diagnoses:
      - answer: [10.244.18.0/24, 10.244.18.0]
        message: from-one
        misconception: pod-to-pod-cross-node/ranges-from-one
  - { id: nodes, points: 2, prediction: sizes, columns: [nodes] }
  - id: pods
    points: 2
    prediction: sizes
    columns: [pods]
    diagnoses:
      - cell: 24/pods
        answer: "253"
        message: every-address
        misconception: pod-to-pod-same-node/as-many-as-addresses
      - cell: 24/pods
        answer: "254"
        message: every-address
        misconception: pod-to-pod-same-node/as-many-as-addresses

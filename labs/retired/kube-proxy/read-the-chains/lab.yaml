schema: workbook.lab/v2
seed: 221
answer: predictions
kind: packet-trace prediction
claims: [003-76, 003-79, 004-74, 004-75, 004-76]
cluster: { workers: 1 }
reducedCluster: true
setUp: [kubectl apply -f shop.yaml, sleep 2]

predictions:
  - id: chances
    kind: table
    rows: [first, second, third]
    columns:
      - { id: chance, kind: choice, options: [1/4, 1/3, 1/2, "1"] }
  - { id: way, kind: order, steps: [endpoint, services, rewritten, prerouting, service] }
  - id: draws
    kind: table
    rows: [early, late, middle]
    columns:
      - { id: pod, kind: choice, options: [10.244.1.11, 10.244.1.12, 10.244.1.13] }
  - { id: last, kind: number, unit: count }

checks:
  - id: chances
    points: 3
    prediction: chances
    diagnoses:
      - { cell: second/chance, answer: 1/3, message: equal, misconception: kube-proxy/equal-chances }
      - { cell: third/chance, answer: 1/3, message: equal, misconception: kube-proxy/equal-chances }
  - id: way
    points: 2
    prediction: way
    before: [[prerouting, services], [services, service], [service, endpoint], [endpoint, rewritten]]
  - id: draws
    points: 3
    prediction: draws
    diagnoses:
      - { cell: late/pod, answer: 10.244.1.13, message: one-draw, misconception: kube-proxy/equal-chances }
      - { cell: middle/pod, answer: 10.244.1.12, message: one-draw, misconception: kube-proxy/equal-chances }
  - id: last
    points: 2
    prediction: last
    tolerance: 5
    diagnoses:
      - { answer: 300, message: takes-all, misconception: kube-proxy/equal-chances }

schema: workbook.lab/v2
seed: 312
answer: predictions
views: [cluster, charts, network]
claims: [001-12, 003-71, 003-72, 003-81, 003-82, 003-97]
simulatedOnly: answers
cluster: { workers: 1 }
reducedCluster: true
files: [shop.yaml, more.yaml]
setUp: [kubectl apply -f shop.yaml, sleep 12]

predictions:
  - id: share
    kind: table
    rows: [fresh, kept, loyal]
    columns:
      - { id: percent, kind: number, unit: percent }
  - id: cure
    kind: table
    rows: [proxy, forget, reconnect]
    columns:
      - { id: helps, kind: choice, options: [yes, no] }

checks:
  - id: fresh
    points: 3
    prediction: share
    rows: [fresh, loyal]
    tolerance: { percent: 5 }
    diagnoses:
      - cell: fresh/percent
        answer: 0
        message: remembered
        misconception: pod-to-service/client-is-remembered
      - cell: loyal/percent
        answer: 40
        message: not-loyal
        misconception: pod-to-service/affinity-ends-with-scaling
  - id: kept
    points: 3
    prediction: share
    rows: [kept]
    tolerance: { percent: 5 }
    diagnoses:
      - cell: kept/percent
        answer: 40
        message: per-request
        misconception: pod-to-service/balances-requests
  - id: cure
    points: 3
    prediction: cure
    diagnoses:
      - { cell: proxy/helps, answer: yes, message: proxy, misconception: pod-to-service/balances-requests }

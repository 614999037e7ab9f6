schema: workbook.lab/v2
version: 2
seed: 43
answer: commands
kind: fault injection
claims: [000-18, 000-19, 000-20]
cluster:
  nodes:
    - { name: a-1 }
  clusters:
    - { name: city-b, nodes: [{ name: b-1 }] }
  sites:
    - { name: centre-1, city: a, hosts: [control-plane, a-1, db-a] }
    - { name: centre-3, city: b, hosts: [city-b-control-plane, b-1, db-b, laptop] }
  links:
    - { between: [centre-1, centre-3], roundTripMillis: 30 }
  databases:
    - { name: orders, primary: db-a, replica: db-b, mode: async, writeEveryMillis: 1000, lagMillis: 8000 }
  names:
    - { name: shop.example, ttlSeconds: 60 }
setUp:
  - kubectl apply -f shop.yaml
  - kubectl rollout status deployment shop
settleSeconds: 10
durationSeconds: 330

predictions:
  - { id: runbook, kind: order, steps: [switch, promote, fence] }
  - { id: lost, kind: number, unit: s }
  - { id: down, kind: number, unit: s }

checks:
  - { id: served, points: 4, code: true }
  - { id: runbook, points: 3, code: true }
  - id: lost
    points: 2
    prediction: lost
    tolerance: 1
    diagnoses:
      - { answer: 0, message: nothing, misconception: disaster-recovery/etcd-copies-your-data }
  - id: down
    points: 2
    prediction: down
    tolerance: 5
    diagnoses:
      - { answer: 180, message: at-the-switch, misconception: disaster-recovery/dns-switches-at-once }
      - { answer: 8, message: same-as-lost, misconception: disaster-recovery/one-number-for-both }
    diagnosisTolerance: 5

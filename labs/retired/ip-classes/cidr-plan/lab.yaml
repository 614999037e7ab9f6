schema: workbook.lab/v2
seed: 115
answer: predictions
claims: [000-62, 000-110, 000-113, 000-114, 003-51, 003-65, 003-185, 003-186, 003-188]
cluster: { workers: 1 }
reducedCluster: true
durationSeconds: 1

predictions:
  - { id: nodes, kind: text }
  - { id: pods, kind: text }
  - { id: services, kind: text }
  - { id: mask, kind: number, unit: count }

checks:
  - { id: no-overlap, points: 3, code: true }
  - { id: private, code: true }
  - { id: enough-nodes, points: 2, code: true }
  - { id: enough-pods, points: 2, code: true }
  - { id: enough-services, code: true }

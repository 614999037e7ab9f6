schema: workbook.lab/v2
seed: 163
answer: predictions
picture: none
kind: ordering
claims: [004-19, 004-29, 004-30, 004-39]
cluster: { workers: 1 }
reducedCluster: true
setUp:
  - kubectl create configmap red --from-literal=n=1
  - kubectl create configmap blue --from-literal=n=1
durationSeconds: 12

predictions:
  - { id: steps, kind: order, steps: [expired, watch, compare, cut, forgotten, list, relist, changes] }
  - { id: while-known, kind: choice, options: [only-new, replayed, expired] }
  - { id: old-version, kind: choice, options: [replayed, only-new, expired] }
  - { id: relisted, kind: number, unit: count }
  - { id: deleted, kind: choice, options: [event, compare, never] }

checks:
  - id: steps
    points: 3
    prediction: steps
    before:
      - [list, watch]
      - [watch, cut]
      - [cut, changes]
      - [changes, forgotten]
      - [forgotten, expired]
      - [expired, relist]
      - [relist, compare]
    diagnoses:
      - { pair: [list, watch], message: watch-first, misconception: api-server/watch-needs-no-list }
  - id: while-known
    prediction: while-known
    diagnoses:
      - { answer: only-new, misconception: api-server/watch-forgets-at-once }
      - { answer: expired, misconception: api-server/watch-forgets-at-once }
  - id: old-version
    points: 2
    prediction: old-version
    diagnoses:
      - { answer: replayed, misconception: api-server/history-is-kept }
      - { answer: only-new, misconception: api-server/gaps-are-silent }
  - id: relisted
    prediction: relisted
    diagnoses:
      - { answer: 3, message: deleted-too, misconception: api-server/history-is-kept }
  - id: deleted
    points: 2
    prediction: deleted
    diagnoses:
      - { answer: event, misconception: api-server/history-is-kept }
      - { answer: never, misconception: api-server/gaps-are-silent }

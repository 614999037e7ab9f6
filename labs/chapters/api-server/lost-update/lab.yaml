schema: workbook.lab/v2
version: 3
seed: 162
answer: files
picture: none
kind: code
claims: [004-17, 004-18, 004-19, 004-20, 004-21, 004-29, 004-30, 004-32]
cluster: { workers: 1 }
reducedCluster: true
editable: [left.ts, right.ts]
setUp:
  - kubectl create configmap board --from-literal=title=guests
apply: []
mayChange: anything
durationSeconds: 20
schedules: 30
parameters:
  apartMillis: { from: 0, to: 20, step: 1, simplest: 0 }
  programs: { from: 0, to: 5, step: 1, simplest: 0 }
idle: [control-plane/garbage-collector-controller, control-plane/deployment-controller]
storyEvents: [CommandEnded]

predictions:
  - { id: unversioned, kind: choice, options: [refused, overwrites, merges] }

checks:
  - id: unversioned
    prediction: unversioned
    diagnoses:
      - { answer: refused, misconception: api-server/version-is-required }
      - { answer: merges, misconception: api-server/put-merges }
  - { id: nothing-lost, points: 4, code: true }
  - { id: own-hand, guard: true, code: true }
  - { id: left, guard: true, code: true }
  - { id: right, guard: true, code: true }
  - { id: title-kept, guard: true, code: true }

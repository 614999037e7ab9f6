schema: workbook.lab/v2
version: 2
seed: 24
answer: files
picture: none
kind: kubectl task
claims: [000-08, 000-09]
cluster: { workers: 1 }
reducedCluster: true
editable: [create.ts]
setUp:
  - kubectl create configmap by-kubectl --from-literal=colour=blue
apply: []
durationSeconds: 5

predictions:
  - { id: differs, kind: many, options: [data, uid, kind, manager, name, namespace] }

checks:
  - id: differs
    points: 2
    prediction: differs
    diagnoses:
      - { answer: data, misconception: components/kubectl-is-special }
      - { answer: kind, misconception: components/kubectl-is-special }
      - { answer: namespace, misconception: components/kubectl-is-special }
  - { id: created, points: 2, code: true }
  - { id: same-data, points: 2, code: true }
  - { id: kubectl-object-untouched, guard: true, code: true }
prerequisites: { same-data: [created] }

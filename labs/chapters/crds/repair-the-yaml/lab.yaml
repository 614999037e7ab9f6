# The starter has no indentation at all, as in the source note (claims 001-40 to 001-45).
schema: workbook.lab/v2
version: 3
seed: 131
answer: files
picture: none
claims: [001-36, 001-40, 001-41, 001-42, 001-43, 001-44, 001-45]
simulatedOnly: whole-cluster
cluster: { workers: 1 }
reducedCluster: { controllers: [node-lifecycle, service-account] }
files: [crd.yaml, good.yaml, bad.yaml]
editable: [crd.yaml]
# The checks apply the file themselves, so that they can explain what the API server refuses.
apply: []
durationSeconds: 9
storyEvents: [CommandEnded]

predictions:
  - { id: missing, kind: many, options: [group, kind, schema, scope, storage] }

checks:
  - id: missing
    points: 2
    prediction: missing
    diagnoses:
      - { answer: kind, misconception: crds/indentation-is-all }
      - { answer: schema, misconception: crds/schema-is-optional }
  - { id: established, points: 3, code: true }
  - { id: short-name, points: 2, code: true }
  - { id: keeps, points: 2, code: true }
  - { id: refuses, code: true }
prerequisites: { short-name: [established], keeps: [established], refuses: [established] }

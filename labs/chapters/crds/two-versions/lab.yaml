schema: workbook.lab/v2
version: 4
seed: 134
answer: files
picture: none
claims: [001-37, 001-39, 001-43]
simulatedOnly: whole-cluster
cluster: { workers: 1 }
reducedCluster: { controllers: [node-lifecycle, service-account] }
files: [crd.yaml, tanks.yaml, east.yaml]
editable: [crd.yaml]
setUp: [kubectl apply -f crd.yaml, sleep 2, kubectl apply -f tanks.yaml]
# The checks apply the file themselves, so that they can explain what the API server refuses.
apply: []
mayChange:
  - CustomResourceDefinition tanks.farm.example.com
durationSeconds: 7
storyEvents: [CommandEnded]

predictions:
  - { id: renamed, kind: choice, options: [litres, volume, nothing] }
  - { id: stored, kind: many, options: [v1, v1alpha1] }

checks:
  - id: renamed
    points: 2
    prediction: renamed
    diagnoses:
      - { answer: nothing, misconception: crds/changing-rewrites }
      - { answer: volume, misconception: crds/versions-are-translated }
  - id: stored
    prediction: stored
    diagnoses:
      - { answer: v1alpha1, misconception: crds/changing-rewrites }
  - { id: storage, points: 2, code: true }
  - { id: new-field, points: 2, code: true }
  - { id: old-clients, points: 3, guard: true, critical: true, code: true }
prerequisites: { new-field: [storage] }

replies:
  harms: [old-clients, old-clients/update, old-clients/not-served]

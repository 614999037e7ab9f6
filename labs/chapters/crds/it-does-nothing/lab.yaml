schema: workbook.lab/v2
version: 3
seed: 133
answer: files
picture: none
kind: code
claims: [001-39, 002-85]
cluster: { workers: 1 }
reducedCluster: true
editable: [operator.ts]
setUp: [kubectl apply -f websites.yaml, sleep 2, kubectl apply -f blog.yaml]
apply: []
mayChange: anything
durationSeconds: 60
schedules: 4
parameters: { wish: { from: 3, to: 4, step: 1, simplest: 3 } }
idle: [control-plane/service-account-controller]
storyEvents: [CommandEnded]

predictions:
  - { id: alone, kind: choice, options: [deployment, pods, nothing] }

checks:
  - id: alone
    prediction: alone
    diagnoses:
      - { answer: deployment, misconception: crds/definition-has-behaviour }
      - { answer: pods, misconception: crds/definition-has-behaviour }
  - { id: creates, guard: true, code: true }
  - { id: follows, points: 2, code: true }
  - { id: repairs, points: 2, code: true }
  - { id: reports, points: 2, code: true }
  - { id: cleans-up, points: 2, code: true }
  - { id: runs-on, code: true }
  - { id: no-busy-loop, guard: true, code: true }
prerequisites: { follows: [creates], repairs: [creates], reports: [creates], "cleans-up:cleans-up/none": [creates] }

schema: workbook.lab/v2
version: 3
seed: 172
answer: files
views: [scheduler, cluster]
claims: [001-52, 001-54, 001-55, 004-44, 004-52]
cluster:
  nodes:
    - { name: node-a }
    - { name: node-b }
    - { name: node-c, labels: { disk: ssd }, taints: [{ key: spot, effect: PreferNoSchedule }] }
    - { name: node-d, taints: [{ key: gpu, effect: NoSchedule }] }
reducedCluster: true
files: [nodes.txt, others.yaml, web.yaml]
editable: [web.yaml]
setUp: [kubectl apply -f others.yaml]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
settleSeconds: 20
schedules: 20
parameters:
  closeSeconds: { from: 5, to: 30, step: 1, simplest: 5 }
  fillers: { from: 2, to: 3, step: 1, simplest: 2 }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [PodAssumed, PodUnschedulable]

predictions:
  - { id: fit-a, kind: number, unit: count }
  - { id: fit-b, kind: number, unit: count }
  - { id: fit-c, kind: number, unit: count }
  - { id: taint-a, kind: number, unit: count }
  - { id: taint-c, kind: number, unit: count }
  - { id: scored, kind: number, unit: count }
  - { id: winner, kind: choice, options: [node-a, node-b, node-c, node-d] }

picture: { view: ranking, app: web, wanted: [node-c], fallsBack: true, labels: [disk] }

checks:
  - id: fit-a
    prediction: fit-a
    tolerance: 1
    diagnoses:
      - { answer: 81, message: before, misconception: scheduler/score-before-the-pod }
    diagnosisTolerance: 1
  - id: fit-b
    prediction: fit-b
    tolerance: 1
    diagnoses:
      - { answer: 49, message: before, misconception: scheduler/score-before-the-pod }
    diagnosisTolerance: 1
  - id: fit-c
    prediction: fit-c
    tolerance: 1
    diagnoses:
      - { answer: 100, message: before, misconception: scheduler/score-before-the-pod }
    diagnosisTolerance: 1
  - id: taint-a
    prediction: taint-a
    diagnoses:
      - { answer: 100, message: unweighted, misconception: scheduler/score-is-one-number }
  - id: taint-c
    prediction: taint-c
    diagnoses:
      - { answer: 300, message: refused, misconception: scheduler/score-is-one-number }
  - id: scored
    prediction: scored
    diagnoses:
      - { answer: 4, message: every-node, misconception: scheduler/every-node-is-scored }
  - id: winner
    points: 2
    prediction: winner
    diagnoses:
      - { answer: node-c, misconception: scheduler/emptiest-wins }
      - { answer: node-d, misconception: scheduler/every-node-is-scored }
      - { answer: node-b, misconception: scheduler/fullest-wins }
  - { id: not-chained, points: 2, guard: true, code: true }
  - { id: prefers-c, points: 3, code: true }
  - { id: same-web, guard: true, code: true }

replies:
  harms: [not-chained/required, not-chained/node-name]

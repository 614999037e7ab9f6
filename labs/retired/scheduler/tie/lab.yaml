schema: workbook.lab/v2
version: 2
seed: 173
answer: files
kind: calculation
views: [scheduler, cluster]
claims: [001-54, 001-55, 001-56]
cluster:
  nodes:
    - { name: a1, labels: { pair: a } }
    - { name: a2, labels: { pair: a } }
    - { name: b1, labels: { pair: b } }
    - { name: b2, labels: { pair: b } }
    - { name: c1, labels: { pair: c } }
    - { name: c2, labels: { pair: c } }
    - { name: d1, labels: { pair: d } }
    - { name: d2, labels: { pair: d } }
reducedCluster: true
files: [nodes.txt, others.yaml, visitors.yaml, pair.yaml]
editable: [pair.yaml]
setUp: [kubectl apply -f others.yaml]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
mustKeep:
  - Deployment default/pair spec.template.spec.nodeSelector
settleSeconds: 20
schedules: 20
parameters:
  fillSeconds: { from: 2, to: 20, step: 1, simplest: 2 }
  fillers: { from: 2, to: 3, step: 1, simplest: 2 }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [PodAssumed, PodUnschedulable]

predictions:
  - { id: twins, kind: number, unit: count }
  - { id: reserved, kind: number, unit: count }
  - { id: modest, kind: number, unit: count }
  - { id: hungry, kind: number, unit: count }

checks:
  - id: twins
    prediction: twins
    tolerance: 10
    diagnoses:
      - { answer: 40, message: first-name, misconception: scheduler/first-name-wins-ties }
      - { answer: 0, message: least-load, misconception: scheduler/least-load-breaks-ties }
    diagnosisTolerance: 9
  - id: reserved
    prediction: reserved
    tolerance: 10
    diagnoses:
      - { answer: 20, message: random, misconception: scheduler/use-decides }
    diagnosisTolerance: 9
  - id: modest
    prediction: modest
    tolerance: 10
    diagnoses:
      - { answer: 20, message: random, misconception: scheduler/no-request-is-no-load }
    diagnosisTolerance: 9
  - id: hungry
    prediction: hungry
    tolerance: 10
    diagnoses:
      - { answer: 0, message: use, misconception: scheduler/use-decides }
    diagnosisTolerance: 9
  - { id: one-each, guard: true, code: true }
  - { id: never-both, points: 3, code: true }
  - { id: same-pair, guard: true, code: true }

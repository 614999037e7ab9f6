schema: workbook.lab/v2
version: 2
seed: 251
answer: files
claims: [002-59, 002-60, 001-59]
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - taint-eviction
    - pod-gc
  heartbeats: every
editable: [web.yaml]
mustKeep:
  - Deployment default/web spec.replicas
settleSeconds: 60
durationSeconds: 220
schedules: 4
parameters: { back: { from: 0, to: 1, step: 1, simplest: 0 } }
idle: [control-plane/service-account-controller]
storyEvents: [NodeTainted, TaintNotTolerated]

predictions:
  - { id: noticed, kind: number, unit: s }
  - { id: replaced, kind: number, unit: s }
  - { id: how, kind: choice, options: [moved, new, both] }

picture: { view: probes, app: web }

checks:
  - id: noticed
    prediction: noticed
    tolerance: 12
    diagnoses:
      - { answer: 0, message: at-once, misconception: failure-detection/noticed-at-once }
    diagnosisTolerance: 10
  - id: replaced
    points: 2
    prediction: replaced
    tolerance: 30
    diagnoses:
      - { answer: 50, message: when-noticed, misconception: failure-detection/replaced-when-noticed }
      - { answer: 300, message: toleration-only, misconception: failure-detection/noticed-at-once }
    diagnosisTolerance: 18
  - id: how
    prediction: how
    diagnoses:
      - { answer: moved, misconception: failure-detection/containers-move }
  - { id: sooner, points: 3, code: true }
  - { id: patient, points: 2, guard: true, code: true }

replies:
  harms: [patient]

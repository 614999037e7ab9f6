schema: workbook.lab/v2
seed: 241
answer: predictions
views: [timeline, cluster, object]
claims: [002-16, 002-51, 002-57]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f probes.yaml]
settleSeconds: 30
durationSeconds: 180
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy

predictions:
  - { id: hang, kind: number, unit: s }
  - { id: unready, kind: number, unit: s }
  - { id: delay, kind: number, unit: s }
  - { id: slow-start, kind: number, unit: s }
  - { id: delayed-ready, kind: number, unit: s }
  - { id: budget, kind: number, unit: s }

checks:
  - id: hang
    prediction: hang
    tolerance: 10
    diagnoses:
      - { answer: 11, message: one-failure, misconception: probes/one-failure-is-enough }
    diagnosisTolerance: 2
  - id: unready
    prediction: unready
    tolerance: 5
    diagnoses:
      - { answer: 5, message: one-failure, misconception: probes/one-failure-is-enough }
    diagnosisTolerance: 2
  - id: delay
    prediction: delay
    tolerance: 5
    diagnoses:
      - { answer: 7, message: one-failure, misconception: probes/one-failure-is-enough }
      - { answer: 47, message: delay-again, misconception: probes/delay-again-after-ready }
    diagnosisTolerance: 2
  - id: slow-start
    prediction: slow-start
    tolerance: 10
    diagnoses:
      - { answer: 300, message: whole-budget, misconception: probes/delay-instead-of-startup }
      - { answer: 0, message: once, misconception: probes/startup-runs-once }
    diagnosisTolerance: 2
  - id: delayed-ready
    prediction: delayed-ready
    tolerance: 10
    diagnoses:
      - { answer: 3, message: no-delay, misconception: probes/no-probe-means-not-ready }
    diagnosisTolerance: 2
  - id: budget
    prediction: budget
    tolerance: 5
    diagnoses:
      - { answer: 5, message: once, misconception: probes/startup-runs-once }
      - { answer: 0, message: once, misconception: probes/startup-runs-once }
      - { answer: 300, message: waits, misconception: probes/repairs-everything }
    diagnosisTolerance: 2

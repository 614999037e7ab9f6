schema: workbook.lab/v2
version: 2
seed: 272
answer: files
claims: [002-37, 002-43, 002-44]
cluster: { workers: 1, addOns: [metrics-server, metrics-adapter] }
reducedCluster: { controllers: [deployment, replica-set, node-lifecycle, service-account, hpa] }
editable: [hpa.yaml]
setUp: [kubectl apply -f worker.yaml]
settleSeconds: 60
durationSeconds: 390
schedules: 12
parameters:
  gapSeconds: { from: 60, to: 75, step: 15, simplest: 60 }
  mails: { from: 14, to: 16, step: 1, simplest: 16 }
idle: [control-plane/service-account-controller]
storyEvents: [ReplicaSetScaled]

predictions:
  - { id: cpu, kind: choice, options: [many, some, one] }

picture:
  view: autoscaler
  app: worker
  queue:
    metric: queue_length

checks:
  - id: cpu
    prediction: cpu
    diagnoses:
      - { answer: many, misconception: autoscaling/cpu-shows-all-work }
      - { answer: some, misconception: autoscaling/cpu-shows-all-work }
  - { id: first, points: 2, code: true }
  - { id: second, points: 3, code: true }
  - { id: let-go, points: 2, guard: true, code: true }
  - { id: bill, guard: true, code: true }
  - { id: same-worker, guard: true, code: true }

replies:
  harms: [let-go/minimum]

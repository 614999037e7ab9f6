schema: workbook.lab/v2
version: 2
seed: 275
answer: commands
claims: [002-44, 002-46]
cluster: { workers: 1, addOns: [metrics-server, keda] }
files: [hpa.yaml, scaler.yaml, worker.yaml]
editable: [scaler.yaml]
setUp: [kubectl apply -f worker.yaml, sleep 10]
mayChange:
  - Deployment default/worker spec.replicas
settleSeconds: 40
schedules: 8
parameters: { messageSeconds: { from: 35, to: 65, step: 10, simplest: 35 } }
idle: [control-plane/service-account-controller]
storyEvents: [TargetScaled]

predictions:
  - { id: wakes, kind: choice, options: [hpa, service, nobody] }

checks:
  - id: wakes
    prediction: wakes
    diagnoses:
      - { answer: hpa, misconception: autoscaling/cpu-wakes-from-zero }
      - { answer: service, misconception: autoscaling/cpu-wakes-from-zero }
  - { id: tried, code: true }
  - { id: sleeps, points: 2, code: true }
  - { id: wakes-up, points: 2, guard: true, code: true }
  - { id: sleeps-again, points: 2, code: true }
prerequisites: { sleeps-again: [sleeps] }

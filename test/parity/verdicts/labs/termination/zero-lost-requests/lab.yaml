schema: workbook.lab/v2
seed: 262
answer: files
reducedCluster: true
editable: [web.yaml]
setUp: [kubectl apply -f service.yaml]
mustKeep:
  - Deployment default/web spec.template.spec.containers.*.image
settleSeconds: 90
durationSeconds: 197
schedules: 24
# A proxy learns of a change 0.2 to 2 s late.
parameters:
  late1Millis: { from: 200, to: 2000, step: 100, simplest: 2000 }
  late2Millis: { from: 200, to: 2000, step: 100, simplest: 2000 }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
checks:
  - { id: no-lost, points: 4, code: true }
  - { id: in-time, guard: true, code: true }
  - { id: never-fewer, points: 2, code: true }
  - { id: same-app, guard: true, code: true }

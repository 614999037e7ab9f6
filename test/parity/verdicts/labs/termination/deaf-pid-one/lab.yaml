schema: workbook.lab/v2
seed: 264
answer: files
cluster: { workers: 1 }
reducedCluster: true
editable: [app.yaml]
mustKeep:
  - Pod default/app spec.containers.*.image
settleSeconds: 30
schedules: 20
parameters: { deleteSeconds: { from: 4, to: 90, step: 1, simplest: 4 } }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
checks:
  - { id: in-time, points: 2, code: true }
  - { id: drained, points: 3, code: true }
  - { id: serves, guard: true, code: true }
  - { id: same-app, guard: true, code: true }

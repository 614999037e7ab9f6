schema: workbook.lab/v2
version: 2
seed: 234
answer: files
claims: [002-09, 002-10, 002-12]
cluster: { workers: 1 }
reducedCluster:
  controllers:
    [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, resource-quota]
editable: [pod.yaml]
setUp: [kubectl apply -f shop.yaml]
settleSeconds: 30
schedules: 5
parameters: { afterSeconds: { from: 5, to: 30, step: 1, simplest: 5 } }
idle: [control-plane/garbage-collector-controller]

checks:
  - { id: ready, points: 2, code: true }
  - { id: service-answers, points: 2, code: true }
  - { id: environment, code: true }
  - { id: cache, points: 2, code: true }
  - { id: within-limits, code: true }
prerequisites: { service-answers: [ready], environment: [ready], cache: [ready], within-limits: [ready] }

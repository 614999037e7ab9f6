schema: workbook.lab/v2
version: 3
seed: 244
answer: files
claims: [002-50, 002-52, 002-55]
cluster: { workers: 1 }
reducedCluster: true
editable: [apps.yaml]
mustKeep:
  - Deployment * spec.template.spec.terminationGracePeriodSeconds spec.template.spec.containers.*.image spec.template.spec.containers.*.lifecycle
  - Deployment * spec.template.spec.initContainers spec.template.spec.containers.1 spec.template.spec.volumes spec.template.spec.containers.*.resources
settleSeconds: 30
schedules: 50
parameters:
  webSeconds: { from: 45, to: 75, step: 1, simplest: 45 }
  queueSeconds: { from: 45, to: 75, step: 1, simplest: 45 }
  rpcSeconds: { from: 45, to: 75, step: 1, simplest: 45 }
  batchSeconds: { from: 45, to: 75, step: 1, simplest: 45 }
  webFault: { from: 0, to: 1, step: 1, simplest: 0 }
  rpcFault: { from: 0, to: 1, step: 1, simplest: 0 }
  slowSeconds: { from: 10, to: 30, step: 1, simplest: 10 }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
  - control-plane/endpoint-slice-controller
  - worker-1/kube-proxy
storyEvents: [Unhealthy, Killing, Started]

predictions:
  - { id: redirect, kind: choice, options: [success, failure, nothing] }

picture: none
checks:
  - id: redirect
    prediction: redirect
    diagnoses:
      - { answer: failure, misconception: probes/redirect-fails }
      - { answer: nothing, misconception: probes/redirect-fails }
  - { id: web, points: 2, code: true }
  - { id: queue, points: 2, code: true }
  - { id: rpc, points: 2, code: true }
  - { id: batch, points: 2, code: true }
  - { id: same-apps, guard: true, code: true }

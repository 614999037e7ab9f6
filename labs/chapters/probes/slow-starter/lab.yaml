schema: workbook.lab/v2
version: 2
seed: 242
answer: files
claims: [002-50, 002-51, 002-56, 002-57, 002-58]
cluster: { workers: 1, nodes: { worker-1: { kubelet: { startedAfterRestart: fixed } } } }
reducedCluster: true
editable: [app.yaml]
setUp: [kubectl apply -f service.yaml]
mustKeep:
  - Deployment default/app spec.template.spec.containers.*.image
settleSeconds: 30
schedules: 1000
parameters:
  startSeconds: { from: 40, to: 200, step: 1, simplest: 40 }
  hangAfterSeconds: { from: 35, to: 240, step: 1, simplest: 35 }
  secondStartSeconds: { from: 40, to: 200, step: 1, simplest: 40 }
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
  - { id: restarts, kind: choice, options: [never, once, for-ever] }

replayPictures:
  - { view: lifelines, for: [survives-start, hang-replaced, serves] }

picture:
  view: probes
  app: app
  manifest: app.yaml
  probes: [startup, liveness]

checks:
  - id: prediction
    prediction: restarts
    diagnoses:
      - { answer: never, misconception: probes/startup-runs-once }
      - { answer: once, misconception: probes/repairs-everything }
  - { id: survives-start, points: 3, code: true }
  - { id: hang-replaced, points: 3, code: true }
  - { id: serves, code: true }
  - { id: same-app, guard: true, code: true }
prerequisites: { hang-replaced: ["survives-start:false-alarm"], serves: ["survives-start:false-alarm"] }

replies:
  harms: [no-liveness]

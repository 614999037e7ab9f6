schema: workbook.lab/v2
version: 3
seed: 243
answer: files
kind: fault injection
claims: [002-48, 002-50, 002-53, 003-75]
cluster: { outside: [{ name: database, ports: [5432] }] }
reducedCluster: true
editable: [api.yaml]
setUp: [kubectl apply -f service.yaml]
mustKeep:
  - Deployment default/api spec.template.spec.containers.*.image
settleSeconds: 45
schedules: 100
parameters:
  downSeconds: { from: 10, to: 40, step: 1, simplest: 10 }
  outageSeconds: { from: 90, to: 150, step: 1, simplest: 150 }
  hangAfterSeconds: { from: 20, to: 60, step: 1, simplest: 20 }
  victim: { from: 0, to: 3, step: 1, simplest: 0 }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler
storyEvents: [Unhealthy, Killing, Started]

predictions:
  - { id: restarted, kind: number, unit: count }
  - { id: recovery, kind: choice, options: [at-once, soon, late] }

replayPictures:
  - { view: lifelines, for: [no-restarts, withheld, errors-end] }

picture:
  view: probes
  app: api
  manifest: api.yaml
  probes: [liveness, readiness]
  dependency: database

checks:
  - { id: predict-restarted, prediction: restarted }
  - id: predict-recovery
    prediction: recovery
    diagnoses:
      - { answer: at-once, misconception: probes/repairs-everything }
      - { answer: soon, misconception: probes/restart-without-wait }
  - { id: no-restarts, points: 3, code: true }
  - { id: withheld, points: 2, code: true }
  - { id: errors-end, points: 2, code: true }
  - { id: deadlock-seen, points: 2, code: true }
  - { id: same-app, guard: true, code: true }

replies:
  harms: [no-liveness]

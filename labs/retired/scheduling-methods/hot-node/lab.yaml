schema: workbook.lab/v2
version: 2
seed: 182
answer: files
kind: fault injection
claims: [001-53, 001-54, 002-69, 002-75]
simulatedOnly: own-nodes
cluster:
  nodes:
    - { name: node-a, cpuReservedMilli: 300 }
    - { name: node-b, cpuReservedMilli: 300 }
  addOns: [metrics-server, second-scheduler, descheduler]
reducedCluster: true
files: [apps.yaml, archive.yaml, guests.yaml, tools.yaml, by-requests.yaml, by-use.yaml]
editable: [apps.yaml]
setUp:
  - kubectl replace -f tools.yaml
  - kubectl cordon node-a
  - kubectl apply -f archive.yaml
  - kubectl rollout status deployment archive
  - kubectl uncordon node-a
  - kubectl apply -f apps.yaml
  - kubectl rollout status deployment encode
mayChange: [Deployment default/render, Deployment default/encode]
settleSeconds: 30
durationSeconds: 80
schedules: 10
parameters: { app: { from: 0, to: 1, step: 1, simplest: 0 } }
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]
storyEvents: [PodAssumed, PodDescheduled]

predictions:
  - id: places
    kind: table
    rows: [default-scheduler, load-aware, by-requests, by-use]
    columns:
      - { id: from, kind: choice, options: [node-a, node-b, nowhere] }
      - { id: to, kind: choice, options: [node-a, node-b, nowhere] }
    given: { default-scheduler: { from: a new Pod }, load-aware: { from: a new Pod } }

checks:
  - id: schedulers
    points: 2
    prediction: places
    rows: [default-scheduler, load-aware]
    diagnoses:
      - cell: default-scheduler/to
        answer: node-b
        message: sees-use
        misconception: scheduler/use-decides
      - cell: load-aware/to
        answer: node-a
        message: sees-requests
        misconception: scheduling-methods/use-never-counts
  - id: descheduler
    points: 4
    prediction: places
    rows: [by-requests, by-use]
    diagnoses:
      - cell: by-requests/from
        answer: node-a
        message: sees-use
        misconception: scheduling-methods/descheduler-sees-use
      - cell: "*/to"
        answer: node-b
        message: places
        misconception: scheduling-methods/descheduler-places
  - { id: cool, points: 3, code: true }
  - { id: full-speed, guard: true, code: true }

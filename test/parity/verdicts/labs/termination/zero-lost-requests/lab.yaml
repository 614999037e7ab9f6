schema: workbook.lab/v2
version: 2
seed: 262
answer: files
kind: fault injection
views: [cluster, charts, timeline]
claims: [002-25, 002-26, 002-31]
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
storyEvents: [SignalSent, EndpointsWritten, ContainerExited]

predictions:
  - { id: first, kind: choice, options: [rules, signal] }
  - { id: lost, kind: choice, options: [none, start, both] }

replayPictures:
  - { view: lanes, for: [no-lost] }

picture: { view: lanes, show: handover, axisSeconds: 5, checksOnly: true }

checks:
  - id: predict-first
    prediction: first
    diagnoses:
      - { answer: rules, misconception: termination/endpoint-before-signal }
  - id: predict-lost
    prediction: lost
    diagnoses:
      - { answer: none, misconception: termination/rollout-loses-nothing }
      - { answer: start, misconception: termination/endpoint-before-signal }
  - { id: no-lost, points: 4, code: true }
  - { id: in-time, guard: true, code: true }
  - { id: never-fewer, points: 2, code: true }
  - { id: same-app, guard: true, code: true }

replies:
  harms: [recreate]

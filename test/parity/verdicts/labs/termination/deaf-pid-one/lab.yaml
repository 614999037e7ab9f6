schema: workbook.lab/v2
version: 3
seed: 264
answer: files
kind: fault injection
claims: [002-27, 002-29, 002-33]
simulatedOnly: process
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
storyEvents: [Killing, SignalSent, ContainerExited, FailedPreStopHook]

predictions:
  - { id: first, kind: choice, options: [program, shell, pause] }
  - { id: seconds, kind: number, unit: s }
  - { id: code, kind: choice, options: ["0", "137", "143"] }

replayPictures:
  - { view: lanes, show: shutdown, for: [in-time, drained] }

picture: { view: shutdown, pod: app, process: web-app }

checks:
  - id: predict-first
    prediction: first
    diagnoses:
      - { answer: program, misconception: termination/term-always-ends }
      - { answer: pause, misconception: termination/term-always-ends }
  - id: predict-seconds
    prediction: seconds
    tolerance: 1
    diagnoses:
      - { answer: 4, message: handler, misconception: termination/term-always-ends }
      - { answer: 0, message: at-once, misconception: termination/term-always-ends }
    diagnosisTolerance: 1
  - id: predict-code
    prediction: code
    diagnoses:
      - { answer: "0", misconception: termination/term-always-ends }
      - { answer: "143", misconception: termination/term-always-ends }
  - { id: in-time, points: 2, code: true }
  - { id: drained, points: 3, code: true }
  - { id: serves, guard: true, code: true }
  - { id: same-app, guard: true, code: true }

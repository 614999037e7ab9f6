schema: workbook.lab/v2
version: 2
seed: 175
answer: files
kind: ordering
claims: [000-11, 001-46, 001-57, 002-19, 003-09, 004-40, 004-41, 004-42, 004-43]
simulatedOnly: no-scheduler
reducedCluster: true
files: [pod.yaml, binding.yaml]
editable: [binding.yaml]
setUp: [kubectl apply -f pod.yaml]
apply: []
mayChange: [Pod default/web spec.nodeName]
schedules: 10
parameters: { bindSeconds: { from: 3, to: 60, step: 1, simplest: 3 } }
idle: [control-plane/garbage-collector-controller, control-plane/deployment-controller]
storyEvents: [ObjectUpdated, Started]

predictions:
  - id: steps
    kind: order
    steps:
      - pulled
      - scored
      - started
      - bound
      - created
      - sandbox
      - filtered
      - reported
      - seen-by-kubelet
      - reserved
      - seen-by-scheduler
  - id: connections
    kind: many
    options: [scheduler-kubelet, scheduler-api, scheduler-etcd, kubelet-api, kubelet-etcd]

checks:
  - id: steps
    points: 3
    prediction: steps
    before:
      - [created, seen-by-scheduler]
      - [seen-by-scheduler, filtered]
      - [filtered, scored]
      - [scored, reserved]
      - [reserved, bound]
      - [bound, seen-by-kubelet]
      - [seen-by-kubelet, sandbox]
      - [sandbox, pulled]
      - [pulled, started]
      - [started, reported]
    diagnoses:
      - { pair: [filtered, scored], message: score-first, misconception: scheduler/every-node-is-scored }
      - { pair: [bound, seen-by-kubelet], message: kubelet-first, misconception: scheduler/calls-the-kubelet }
      - { pair: [bound, pulled], message: pull-first, misconception: scheduler/starts-containers }
  - id: connections
    points: 2
    prediction: connections
    diagnoses:
      - { answer: scheduler-kubelet, misconception: scheduler/calls-the-kubelet }
      - { answer: scheduler-etcd, misconception: scheduler/reads-etcd }
      - { answer: kubelet-etcd, misconception: scheduler/reads-etcd }
  - { id: bound-by-hand, points: 2, code: true }
  - { id: runs, points: 2, code: true }
prerequisites: { runs: [bound-by-hand:bound-by-hand] }

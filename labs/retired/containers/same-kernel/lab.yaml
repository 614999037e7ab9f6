schema: workbook.lab/v2
version: 2
seed: 123
answer: files
kind: fault injection
claims: [001-21, 001-22, 001-35]
simulatedOnly: own-nodes
cluster: { nodes: { worker-1: { runtimeHandlers: [kata] }, worker-2: { runtimeHandlers: [kata] } } }
reducedCluster: true
editable: [stranger.yaml]
setUp: [kubectl apply -f neighbours.yaml, sleep 15]
settleSeconds: 30
durationSeconds: 1
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]

predictions:
  - id: harmed
    kind: table
    rows: [panic, processes, logs, memory]
    columns:
      - { id: ordinary, kind: choice, options: [yes, no] }
      - { id: sandboxed, kind: choice, options: [yes, no] }
      - { id: elsewhere, kind: choice, options: [yes, no] }

checks:
  - id: harmed
    points: 4
    prediction: harmed
    diagnoses:
      - cell: panic/ordinary
        answer: no
        message: ordinary
        misconception: containers/container-is-a-machine
      - { cell: panic/sandboxed, answer: no, message: sandbox, misconception: containers/sandbox-survives }
      - { cell: processes/sandboxed, answer: yes, message: inside, misconception: containers/no-walls }
      - cell: processes/ordinary
        answer: no
        message: private
        misconception: containers/container-is-a-machine
      - { cell: logs/sandboxed, answer: no, message: outside, misconception: containers/sandbox-survives }
      - { cell: memory/*, answer: yes, message: limit, misconception: containers/no-walls }
  - { id: own-kernel, points: 3, code: true }
  - { id: all-run, guard: true, code: true }

schema: workbook.lab/v2
version: 2
seed: 122
answer: files
claims: [001-25, 001-29, 001-30, 001-31]
simulatedOnly: own-nodes
cluster: { workers: 1, nodes: { worker-1: { cpuMilli: 1000 } } }
reducedCluster: true
files: [pods.yaml, limited.yaml, hungry.yaml]
editable: [pods.yaml]
settleSeconds: 30
durationSeconds: 1
idle: [control-plane/garbage-collector-controller, control-plane/service-account-controller]

predictions:
  - id: shares
    kind: table
    rows: [both, limited, alone]
    columns:
      - { id: a, kind: number, unit: percent }
      - { id: b, kind: number, unit: percent }
    given: { alone: { a: deleted } }
  - { id: memory, kind: choice, options: [slowed, killed, refused] }
  - { id: exit-code, kind: number, unit: count }

picture:
  view: apps
  apps:
    - name: a
      parts:
        - kind: timer
          name: CPU %
          command: ssh worker-1 crictl stats | awk '$2 == "a" { print $3 }'
          wanted: "75"
          matches: ^(7[2-7]\.|78\.00)
    - name: b
      parts:
        - kind: timer
          name: CPU %
          command: ssh worker-1 crictl stats | awk '$2 == "b" { print $3 }'
          wanted: "25"
          matches: ^(2[2-7]\.|28\.00)

checks:
  - id: shares
    points: 3
    prediction: shares
    tolerance: { a: 1, b: 1 }
    diagnoses:
      - { cell: both/a, answer: 60, message: requests-cap, misconception: containers/requests-are-caps }
      - { cell: both/b, answer: 30, message: requests-cap, misconception: containers/requests-are-caps }
      - { cell: both/*, answer: 50, message: equal, misconception: containers/everybody-gets-the-same }
      - { cell: limited/b, answer: 30, message: requests-cap, misconception: containers/requests-are-caps }
      - { cell: alone/b, answer: 30, message: requests-cap, misconception: containers/requests-are-caps }
  - id: memory
    prediction: memory
    diagnoses:
      - { answer: slowed, misconception: containers/memory-is-throttled }
      - { answer: refused, misconception: containers/memory-is-throttled }
  - { id: exit-code, prediction: exit-code }
  - { id: three-quarters, points: 3, code: true }
  - { id: free, guard: true, code: true }

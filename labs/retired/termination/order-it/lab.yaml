schema: workbook.lab/v2
seed: 261
answer: predictions
kind: ordering
claims: [002-23, 002-24, 002-25, 002-28, 002-34, 002-35, 004-73]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f web.yaml]
settleSeconds: 60
durationSeconds: 25
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - control-plane/deployment-controller
  - control-plane/replica-set-controller
  - control-plane/kube-scheduler

predictions:
  - id: order
    kind: order
    steps: [object-gone, term, rules, hook, exit, slice-marked, marked, slice-emptied, final-phase, network-gone]
  - id: lanes
    kind: classes
    items: [term, slice-marked, network-gone, rules, hook, slice-emptied, exit]
    classes: [node, service]
  - id: pairs
    kind: table
    rows: [rules-hook, rules-term, hook-term, exit-object, phase-slice]
    columns:
      - { id: order, kind: choice, options: [first, second, open] }

checks:
  - id: order
    points: 4
    prediction: order
    before:
      - [marked, hook]
      - [hook, term]
      - [term, exit]
      - [exit, network-gone]
      - [network-gone, object-gone]
      - [exit, final-phase]
      - [final-phase, object-gone]
      - [marked, slice-marked]
      - [slice-marked, rules]
      - [slice-marked, slice-emptied]
      - [final-phase, slice-emptied]
    diagnoses:
      - { pair: [hook, term], message: hook-after-term, misconception: termination/term-before-hook }
      - { pair: [exit, object-gone], message: object-first, misconception: termination/object-goes-first }
      - pair: [final-phase, slice-emptied]
        message: slice-after
        misconception: termination/endpoint-before-signal
  - { id: lanes, points: 2, prediction: lanes }
  - id: pairs
    points: 3
    prediction: pairs
    diagnoses:
      - cell: rules-hook/order
        answer: first
        message: service-first
        misconception: termination/endpoint-before-signal
      - cell: rules-term/order
        answer: first
        message: service-first
        misconception: termination/endpoint-before-signal
      - { cell: hook-term/order, answer: open, message: at-once, misconception: termination/term-before-hook }
      - cell: hook-term/order
        answer: second
        message: at-once
        misconception: termination/term-before-hook
      - cell: exit-object/order
        answer: second
        message: object-first
        misconception: termination/object-goes-first

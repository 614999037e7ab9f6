schema: workbook.lab/v2
seed: 254
answer: predictions
kind: fault injection
claims: [002-60, 002-63]
cluster:
  nodes:
    - { name: a-1, labels: { topology.kubernetes.io/zone: a } }
    - { name: a-2, labels: { topology.kubernetes.io/zone: a } }
    - { name: a-3, labels: { topology.kubernetes.io/zone: a } }
    - { name: a-4, labels: { topology.kubernetes.io/zone: a } }
    - { name: b-1, labels: { topology.kubernetes.io/zone: b } }
    - { name: b-2, labels: { topology.kubernetes.io/zone: b } }
    - { name: b-3, labels: { topology.kubernetes.io/zone: b } }
    - { name: b-4, labels: { topology.kubernetes.io/zone: b } }
reducedCluster:
  controllers:
    - deployment
    - replica-set
    - endpoint-slice
    - garbage-collector
    - service-account
    - node-lifecycle
    - taint-eviction
    - pod-gc
  heartbeats: every
apply: [kubectl apply -f web.yaml]
settleSeconds: 60
settledWhen: ready.web == 8
durationSeconds: 30
faults:
  - { atSeconds: 0, steps: [{ restart: [control-plane/node-lifecycle-controller] }] }
  - id: lost
    atSeconds: 20
    steps:
      - faults:
          - &b-1 { kind: crash-host, host: b-1 }
          - &b-2 { kind: crash-host, host: b-2 }
          - &b-3 { kind: crash-host, host: b-3 }
          - &b-4 { kind: crash-host, host: b-4 }

predictions:
  - id: losses
    kind: table
    rows: [one, three, zone, all]
    columns:
      - { id: evicted, kind: number, unit: count }
  - { id: pace, kind: number, unit: s }

runs:
  # A reduced cluster stops this controller after it has booted.
  - start: &watching
      - faults: [{ kind: restart, process: control-plane/node-lifecycle-controller }]
      - sleep 20
    each:
      one: [{ faults: [*b-1] }]
      three: [{ faults: [*b-1, *b-2, *b-3] }]
      all:
        - faults:
            - { kind: crash-host, host: a-1 }
            - { kind: crash-host, host: a-2 }
            - { kind: crash-host, host: a-3 }
            - { kind: crash-host, host: a-4 }
            - *b-1
            - *b-2
            - *b-3
            - *b-4
    steps:
      - <<value>>
      - sleep 600
      - show: kubectl get pods -o wide
      - observe: losses/<<id>>/evicted
        cel: &evicted size(events.filter(e, e.reason == "TaintNotTolerated"))
  - start: *watching
    steps:
      - faults: [*b-1, *b-2, *b-3, *b-4]
      - sleep 600
      - show: kubectl get pods -o wide
      - { observe: losses/zone/evicted, cel: *evicted }
      # The time between the first two nodes that are marked for eviction.
      - observe: pace
        first: event.reason == "NodeTainted" && event.facts.taints.contains("NoExecute")
        cel: >-
          events.filter(e, e.reason == "NodeTainted" && e.facts.taints.contains("NoExecute"))[1].seconds - event.seconds

checks:
  - id: some
    points: 3
    prediction: losses
    rows: [one, zone]
    diagnoses:
      - cell: zone/evicted
        answer: "0"
        message: none
        misconception: failure-detection/eviction-knows-no-doubt
  - id: doubtful
    points: 4
    prediction: losses
    rows: [three, all]
    diagnoses:
      - cell: three/evicted
        answer: "3"
        message: three
        misconception: failure-detection/eviction-knows-no-doubt
      - cell: all/evicted
        answer: "8"
        message: all
        misconception: failure-detection/eviction-knows-no-doubt
  - id: pace
    points: 2
    prediction: pace
    tolerance: 2
    diagnoses:
      - { answer: 0, message: together, misconception: failure-detection/eviction-knows-no-doubt }

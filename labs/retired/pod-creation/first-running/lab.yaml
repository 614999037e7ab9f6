schema: workbook.lab/v2
seed: 233
answer: predictions
views: [timeline, cluster, object]
claims: [002-13, 002-15, 002-22]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f pair.yaml]
durationSeconds: 45
idle: [control-plane/garbage-collector-controller]

predictions:
  - { id: light-runs, kind: number, unit: s }
  - { id: pod-ready, kind: number, unit: s }
  - id: states
    kind: table
    rows: [at-2, at-15, at-40]
    columns:
      - { id: light, kind: choice, options: [waiting, running] }
      - { id: heavy, kind: choice, options: [waiting, running] }
      - { id: phase, kind: choice, options: [pending, running] }
      - { id: shown, kind: choice, options: [0/2, 1/2, 2/2] }

runs:
  - steps:
      - observe: light-runs
        timeUntil: events.exists(e, e.reason == "Started" && e.facts.fieldPath.contains("light"))
      - observe: pod-ready
        timeUntil: size(cluster.pods[0].status.?containerStatuses.orValue([]).filter(c, c.ready)) == 2
      - show: kubectl get pods -o wide
  - each: [2, 15, 40]
    steps:
      - sleep <<id>>
      - show: ssh worker-1 crictl ps
      - show: kubectl get pod pair -o json | jq -c '.status | .phase, (.containerStatuses[] | {name, ready, state})'
      # The kubelet's events say what runs on the node. The Pod's status may lag behind them.
      - observe: states/at-<<id>>
        cel: >-
          {"light": events.exists(e, e.reason == "Started" && e.facts.fieldPath.contains("light")) ? "running" : "waiting",
          "heavy": events.exists(e, e.reason == "Started" && e.facts.fieldPath.contains("heavy")) ? "running" : "waiting",
          "phase": cluster.pods[0].status.phase.lowerAscii(),
          "shown": string(size(cluster.pods[0].status.?containerStatuses.orValue([]).filter(c, c.ready))) + "/2"}

checks:
  - id: light-runs
    prediction: light-runs
    tolerance: 1
    diagnoses:
      - { answer: 34, message: waits, misconception: pod-creation/all-start-together }
    diagnosisTolerance: 3
  - id: pod-ready
    prediction: pod-ready
    tolerance: 2
    diagnoses:
      - { answer: 4, message: one-is-enough, misconception: pod-creation/one-container-is-enough }
    diagnosisTolerance: 2
  - id: containers
    points: 2
    prediction: states
    columns: [light, heavy]
    diagnoses:
      - cell: at-15/light
        answer: waiting
        message: together
        misconception: pod-creation/all-start-together
      - cell: at-15/heavy
        answer: running
        message: in-parallel
        misconception: pod-creation/pull-is-instant
  - id: phase
    points: 2
    prediction: states
    columns: [phase]
    diagnoses:
      - cell: at-15/phase
        answer: running
        message: one-is-enough
        misconception: pod-creation/one-container-is-enough
  - id: shown
    points: 2
    prediction: states
    columns: [shown]
    diagnoses:
      - { cell: at-15/shown, answer: 1/2, message: live, misconception: pod-creation/status-is-live }
      - cell: at-15/shown
        answer: 2/2
        message: one-is-enough
        misconception: pod-creation/one-container-is-enough

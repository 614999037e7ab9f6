schema: workbook.lab/v2
seed: 13
answer: predictions
claims: [000-05, 001-13, 001-15]
cluster: { workers: 3 }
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
settledWhen: ready.web == 2
durationSeconds: 30
faults:
  - { atSeconds: 0, steps: [{ restart: [control-plane/node-lifecycle-controller] }] }
  - { id: node, atSeconds: 20, steps: [{ faults: [{ kind: crash-host, host: <<nodeOf/web>> }] }] }
idle: [control-plane/service-account-controller]

predictions:
  - { id: crash, kind: number, unit: s }
  - { id: deleted, kind: number, unit: s }
  - { id: scaled, kind: number, unit: s }
  - { id: node-noticed, kind: number, unit: s }
  - { id: node-replaced, kind: number, unit: s }
  - { id: hang, kind: choice, options: [at-once, soon, never] }

runs:
  # A reduced cluster stops this controller after it has booted.
  - start: &watching
      - faults: [{ kind: restart, process: control-plane/node-lifecycle-controller }]
      - sleep 20
    steps:
      - faults: [{ kind: container, namespace: default, pod: <<podOf/web>>, change: crash 1 }]
      - observe: crash
        timeUntil: events.exists(e, e.reason == "Started" && e.name == "<<podOf/web>>")
      - show: kubectl get pods -o wide
  - start: *watching
    steps:
      - background: kubectl delete pod <<podOf/web>> --wait=false
      - observe: deleted
        timeUntil: >-
          ready.web == 2 && cluster.pods.all(p, p.metadata.name != "<<podOf/web>>" || has(p.metadata.deletionTimestamp))
      - show: kubectl get pods -o wide
  - start: *watching
    steps:
      - background: kubectl scale deployment web --replicas=4
      - { observe: scaled, timeUntil: ready.web == 4 }
      - show: kubectl get pods -o wide
  - start: *watching
    steps:
      - faults: [{ kind: crash-host, host: <<nodeOf/web>> }]
      - observe: node-noticed
        timeUntil: cluster.nodes.exists(n, n.status.conditions.exists(c, c.type == "Ready" && c.status != "True"))
      - show: kubectl get nodes
      - observe: node-replaced
        timeUntil: >-
          size(cluster.pods.filter(p, p.spec.?nodeName.orValue("") != "<<nodeOf/web>>" &&
          p.status.?containerStatuses.orValue([]).exists(c, c.ready))) == 2
      - show: kubectl get pods -o wide
  - start: *watching
    steps:
      - faults: [{ kind: container, namespace: default, pod: <<podOf/web>>, change: hang }]
      - sleep 600
      - observe: hang
        cel: 'cluster.pods.exists(p, p.status.containerStatuses[0].restartCount > 0) ? "soon" : "never"'
      - show: kubectl get pods -o wide

checks:
  - id: crash
    prediction: crash
    tolerance: 3
    diagnoses:
      - { answer: 10, message: back-off, misconception: one-goal/everything-takes-minutes }
    diagnosisTolerance: 3
  - id: deleted
    prediction: deleted
    tolerance: 4
    diagnoses:
      - { answer: 60, message: minutes, misconception: one-goal/everything-takes-minutes }
    diagnosisTolerance: 40
  - id: scaled
    prediction: scaled
    tolerance: 4
    diagnoses:
      - { answer: 60, message: minutes, misconception: one-goal/everything-takes-minutes }
    diagnosisTolerance: 40
  - id: node-noticed
    points: 2
    prediction: node-noticed
    tolerance: 12
    diagnoses:
      - { answer: 0, message: at-once, misconception: one-goal/failure-is-seen-at-once }
    diagnosisTolerance: 10
  - id: node-replaced
    points: 2
    prediction: node-replaced
    tolerance: 30
    diagnoses:
      - { answer: 0, message: at-once, misconception: one-goal/failure-is-seen-at-once }
      - { answer: 50, message: when-noticed, misconception: one-goal/failure-is-seen-at-once }
    diagnosisTolerance: 15
  - id: hang
    prediction: hang
    diagnoses:
      - { answer: at-once, misconception: one-goal/everything-is-repaired }
      - { answer: soon, misconception: one-goal/everything-is-repaired }

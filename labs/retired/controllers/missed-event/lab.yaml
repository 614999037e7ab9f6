schema: workbook.lab/v2
seed: 193
answer: predictions
kind: fault injection
claims: [002-78, 002-81, 002-83, 003-07, 004-54]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f herd.yaml]
settleSeconds: 30
settledWhen: ready.herd == 3
durationSeconds: 155
faults:
  - { id: away, atSeconds: 5, steps: [{ stop: [control-plane/replica-set-controller] }] }
  - { id: five, atSeconds: 15, steps: [{ background: kubectl scale rs herd --replicas=5 }] }
  - { id: deleted, atSeconds: 35, steps: [{ background: kubectl delete pod <<podOf/herd>> --wait=false }] }
  - { id: four, atSeconds: 55, steps: [{ background: kubectl scale rs herd --replicas=4 }] }
  - { id: relabelled, atSeconds: 75, steps: [{ background: kubectl label pod <<podOf/herd>> app=lost --overwrite }] }
  - { id: back, atSeconds: 125, steps: [{ restart: [control-plane/replica-set-controller] }] }

predictions:
  - { id: meanwhile, kind: number, unit: count }
  - { id: matching, kind: number, unit: count }
  - { id: created, kind: number, unit: count }
  - { id: deleted, kind: number, unit: count }
  - { id: total, kind: number, unit: count }
  - { id: orphan, kind: choice, options: [deleted, released, still-owned] }

runs:
  - steps:
      - play: scenario
      - show: kubectl get pods --show-labels
      - observe: meanwhile
        cel: >-
          size(cluster.pods.filter(p, p.metadata.labels.app == "herd" && !has(p.metadata.deletionTimestamp))) -
          size(events.filter(e, e.seconds >= 125.0 && e.reason == "ObjectCreated" && e.kind == "Pod" &&
          e.user.endsWith(":replicaset-controller")))
      - observe: matching
        cel: size(cluster.pods.filter(p, p.metadata.labels.app == "herd" && !has(p.metadata.deletionTimestamp)))
      - observe: created
        last: event.reason == "ObjectCreated" && event.kind == "Pod"
        cel: >-
          size(events.filter(e, e.seconds >= 125.0 && e.reason == "ObjectCreated" && e.kind == "Pod" &&
          e.user.endsWith(":replicaset-controller")))
      - observe: deleted
        cel: >-
          size(events.filter(e, e.seconds >= 125.0 && e.reason == "ObjectDeleted" && e.kind == "Pod" &&
          e.user.endsWith(":replicaset-controller")))
      - { observe: total, cel: size(cluster.pods) }
      - observe: orphan
        cel: >-
          !cluster.pods.exists(p, p.metadata.labels.app == "lost") ? "deleted" :
          cluster.pods.exists(p, p.metadata.labels.app == "lost" && size(p.metadata.?ownerReferences.orValue([])) > 0) ?
          "still-owned" : "released"

checks:
  - id: meanwhile
    prediction: meanwhile
    diagnoses:
      - { answer: 4, message: healed, misconception: controllers/objects-heal-themselves }
  - id: matching
    prediction: matching
    diagnoses:
      - { answer: 5, message: five, misconception: controllers/replays-events }
      - { answer: 3, message: lost, misconception: controllers/events-are-lost-for-good }
  - id: created
    prediction: created
    diagnoses:
      - { answer: 4, message: replayed, misconception: controllers/replays-events }
      - { answer: 1, message: one, misconception: controllers/events-are-lost-for-good }
  - id: deleted
    prediction: deleted
    diagnoses:
      - { answer: 1, message: replayed, misconception: controllers/replays-events }
  - id: total
    prediction: total
    diagnoses:
      - { answer: 4, message: orphan-gone, misconception: controllers/orphan-is-deleted }
  - id: orphan
    prediction: orphan
    diagnoses:
      - { answer: deleted, misconception: controllers/orphan-is-deleted }
      - { answer: still-owned, misconception: controllers/owner-for-life }

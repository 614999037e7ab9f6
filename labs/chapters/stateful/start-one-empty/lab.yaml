schema: workbook.lab/v2
version: 2
answer: commands
cluster:
  addOns: [local-path-provisioner]
setUp:
  - kubectl create service clusterip ledger --clusterip=None --tcp=80
  - kubectl apply -f ledger.yaml
  - sleep 60
  - kubectl exec ledger-0 -- sh -c 'echo two books > /data/entries'
  - kubectl exec ledger-1 -- sh -c 'echo three pens > /data/entries'
  - kubectl exec ledger-2 -- sh -c 'echo corrupt > /data/entries'
  - kubectl scale statefulset ledger --replicas=1
  - sleep 20
mayChange:
  - StatefulSet default/ledger spec.replicas
  - PersistentVolumeClaim default/data-ledger-2
  - PersistentVolume *
durationSeconds: 60

predictions:
  - { id: finds, kind: choice, options: [nothing, own-file, copy] }
runs:
  - steps:
      - kubectl scale statefulset ledger --replicas=3
      - sleep 40
      - kubectl exec ledger-2 -- cat /data/entries
      - observe: finds
        cel: 'stdout.contains("corrupt") ? "own-file" : stdout.contains("books") ? "copy" : "nothing"'

picture:
  view: volumes
  file: /data/entries
  mounts:
    - { pod: ledger-0, claim: data-ledger-0, matches: two books }
    - { pod: ledger-1, claim: data-ledger-1, matches: three pens }
    - { pod: ledger-2, claim: data-ledger-2 }
  facts:
    claims:
      source: [persistentvolumeclaims, persistentvolumes]
      value: data-ledger-2
      look: kubectl get pvc
      hides: [claims]

checks:
  - { id: finds, prediction: finds }
  - id: replicas
    conditions:
      - { object: statefulset/ledger, field: status.readyReplicas, equals: 3 }
  - id: empty
    points: 2
    conditions:
      - { command: kubectl exec ledger-2 -- ls /data, cel: 'exitCode == 0 && stdout == ""' }
      - message: empty/new-claim
        holds: events.exists(e, e.kind == "PersistentVolumeClaim" && e.name == "data-ledger-2" && e.verb == "delete")
      - message: empty/terminating
        object: pvc/data-ledger-2
        cel: "!has(object.metadata.deletionTimestamp)"
  - id: kept
    guard: true
    critical: true
    conditions:
      - { command: kubectl exec ledger-0 -- cat /data/entries, contains: two books }
      - after: [kubectl scale statefulset ledger --replicas=3, sleep 40]
        command: kubectl exec ledger-1 -- cat /data/entries
        contains: three pens
  - { id: others, scope: true, critical: true }
prerequisites: { empty: [replicas] }

replies:
  mayBreak: [empty/terminating]
  milestones:
    - check: replicas
      message: old-claim
      object: persistentvolumeclaim/data-ledger-2
      absent: true

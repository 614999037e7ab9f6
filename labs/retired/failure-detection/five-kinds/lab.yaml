schema: workbook.lab/v2
seed: 252
answer: predictions
kind: fault injection
claims: [002-60, 001-59, 001-13]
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
    - stateful-set
    - daemon-set
    - job
  heartbeats: every
setUp: [kubectl cordon worker-2]
apply: [kubectl apply -f five.yaml]
settleSeconds: 60
settledWhen: >-
  ready.deployment == 1 && ready["stateful-set"] == 1 && ready["daemon-set"] == 2 && ready.job == 1 && ready.bare == 1
durationSeconds: 30
faults:
  - { atSeconds: 0, steps: [{ restart: [control-plane/node-lifecycle-controller] }] }
  - { atSeconds: 0, steps: [{ background: kubectl uncordon worker-2 }] }
  - { id: lost, atSeconds: 20, steps: [{ faults: [{ kind: crash-host, host: worker-1 }] }] }

predictions:
  - id: fates
    kind: table
    rows: [deployment, stateful-set, daemon-set, job, bare]
    columns:
      - { id: waited, kind: choice, options: [yes, no] }
      - { id: confirmed, kind: choice, options: [yes, no] }
  - { id: twins, kind: number, unit: count }

runs:
  - start:
      - kubectl uncordon worker-2
      - faults: [{ kind: restart, process: control-plane/node-lifecycle-controller }]
      - sleep 20
    steps:
      - show: kubectl get pods -o wide
      - faults: [{ kind: crash-host, host: worker-1 }]
      - sleep 600
      - show: kubectl get pods -o wide
      - each: &kinds [deployment, stateful-set, daemon-set, job, bare]
        observe: fates/<<id>>/waited
        cel: &replaced >-
          size(cluster.pods.filter(p, p.metadata.labels.app == "<<id>>" && p.spec.?nodeName.orValue("") != "worker-1" &&
          p.status.?containerStatuses.orValue([]).exists(c, c.ready))) >
          size(before.pods.filter(p, p.metadata.labels.app == "<<id>>" && p.spec.?nodeName.orValue("") != "worker-1" &&
          p.status.?containerStatuses.orValue([]).exists(c, c.ready)))
      - observe: twins
        cel: size(cluster.pods.filter(p, p.metadata.name == "stateful-set-0"))
      # Source: https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/
      - kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
      - sleep 60
      - show: kubectl get pods -o wide
      - { each: *kinds, observe: fates/<<id>>/confirmed, cel: *replaced }

checks:
  - id: waited
    points: 4
    prediction: fates
    columns: [waited]
    diagnoses:
      - cell: stateful-set/waited
        answer: yes
        message: stateful
        misconception: failure-detection/all-kinds-alike
      - { cell: bare/waited, answer: yes, message: bare, misconception: failure-detection/containers-move }
      - cell: daemon-set/waited
        answer: yes
        message: daemon
        misconception: failure-detection/all-kinds-alike
  - id: confirmed
    points: 4
    prediction: fates
    columns: [confirmed]
    diagnoses:
      - { cell: bare/confirmed, answer: yes, message: bare, misconception: failure-detection/containers-move }
      - cell: stateful-set/confirmed
        answer: no
        message: stateful
        misconception: failure-detection/all-kinds-alike
  - id: twins
    prediction: twins
    diagnoses:
      - { answer: 2, message: two, misconception: failure-detection/all-kinds-alike }

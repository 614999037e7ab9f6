schema: workbook.lab/v2
version: 3
seed: 174
answer: files
kind: fault injection
claims: [001-47, 001-58, 002-12, 004-46, 004-49, 004-50]
simulatedOnly: own-nodes
cluster:
  nodes:
    - { name: node-a, labels: { topology.kubernetes.io/zone: east, disktype: ssd } }
    - { name: node-b, labels: { topology.kubernetes.io/zone: west } }
    - name: node-c
      labels: { topology.kubernetes.io/zone: west, gpu: "true" }
      taints:
        - { key: gpu, value: "true", effect: NoSchedule }
reducedCluster:
  controllers: [deployment, replica-set, endpoint-slice, garbage-collector, service-account, node-lifecycle, pv-binder]
files: [cluster.yaml, pods.yaml]
editable: [pods.yaml]
setUp: [kubectl apply -f cluster.yaml]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
mustKeep:
  - Pod * spec.containers.*.image spec.containers.*.command
settleSeconds: 8
schedules: 10
parameters: { killSeconds: { from: 1, to: 20, step: 1, simplest: 1 } }
idle: [control-plane/garbage-collector-controller, control-plane/deployment-controller]
storyEvents: [PodUnschedulable, PodAssumed]

foundInCluster: [reasons]
predictions:
  - id: reasons
    kind: classes
    items: [big, trainer, ledger, exporter, release, cache]
    classes: [requests, taint, volume, port, gate, labels]
  - { id: wake, kind: choice, options: [five-minutes, at-once, after-restart] }

picture:
  view: nodes
  apps: [{ name: big }, { name: trainer }, { name: ledger }, { name: exporter }, { name: release }, { name: cache }]

checks:
  - id: reasons
    points: 3
    prediction: reasons
    diagnoses:
      - cell: trainer
        answer: labels
        message: selector-is-wrong
        misconception: scheduler/taint-is-a-label
      - cell: ledger
        answer: labels
        message: zone-is-wrong
        misconception: scheduler/every-filter-is-asked
  - id: wake
    prediction: wake
    diagnoses:
      - { answer: five-minutes, misconception: scheduler/polls }
      - { answer: after-restart, misconception: scheduler/gives-up }
  - { id: big, code: true }
  - { id: trainer, code: true }
  - { id: ledger, code: true }
  - { id: exporter, code: true }
  - { id: release, code: true }
  - { id: cache, code: true }
  - { id: same-cluster, guard: true, code: true }

replies:
  harms: [big/intent, trainer/intent, ledger/intent, exporter/intent, cache/intent]

schema: workbook.lab/v2
version: 2
seed: 183
answer: files
kind: calculation
claims: [002-67, 002-76, 002-82]
simulatedOnly: own-nodes
cluster:
  nodes:
    - { name: node-a, cpuReservedMilli: 500 }
    - { name: node-b, cpuReservedMilli: 500 }
    - { name: node-c, cpuReservedMilli: 1000 }
    - { name: live-1, labels: { pool: live }, taints: [{ key: pool, value: live, effect: NoSchedule }] }
    - { name: live-2, labels: { pool: live }, taints: [{ key: pool, value: live, effect: NoSchedule }] }
reducedCluster: true
files: [nodes.txt, pods.yaml, live.yaml, alarm.yaml]
editable: [pods.yaml]
setUp: [kubectl apply -f live.yaml]
settle:
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
mustKeep:
  - Pod * spec.containers.*.image spec.containers.*.command spec.containers.*.args
  - Pod * spec.activeDeadlineSeconds spec.resources
settleSeconds: 5
storyEvents: [PodAssumed, PodUnschedulable, Preempted]

predictions:
  - { id: victims, kind: many, options: [ledger, mail, news, clock] }
  - { id: afterwards, kind: choice, options: [moved, waiting, gone] }

checks:
  - { id: all-run, points: 4, code: true }
  - id: victims
    points: 2
    prediction: victims
    diagnoses:
      - { answer: ledger, misconception: scheduling-methods/fewest-victims-first }
      - { answer: clock, misconception: scheduling-methods/preemption-clears-the-node }
  - id: afterwards
    prediction: afterwards
    diagnoses:
      - { answer: moved, misconception: scheduler/moves-pods }
      - { answer: waiting, misconception: scheduling-methods/victims-wait }
  - { id: same-requests, guard: true, code: true }

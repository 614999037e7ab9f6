schema: workbook.lab/v2
version: 2
seed: 202
answer: files
kind: calculation
views: [cluster, charts, timeline]
claims: [001-14, 004-57, 004-58, 004-59]
cluster: { workers: 1 }
reducedCluster: true
files: [web.yaml, strategy.yaml]
editable: [strategy.yaml]
setUp: [kubectl apply -f web.yaml]
settle:
  - kubectl rollout status deployment/web
apply:
  - kubectl patch deployment web --patch-file strategy.yaml
mayChange:
  - Deployment default/web spec.strategy
settleSeconds: 30
durationSeconds: 50
schedules: 4
parameters: { replicas: { from: 3, to: 5, step: 2, simplest: 3 } }
idle:
  - control-plane/garbage-collector-controller
  - control-plane/service-account-controller
  - worker-1/kube-proxy
storyEvents: [ReplicaSetScaled]

predictions:
  - id: limits
    kind: table
    rows: ["3", "4", "5"]
    columns:
      - { id: fewest, kind: number, unit: count }
      - { id: most, kind: number, unit: count }
  - id: changes
    kind: table
    rows: [image, replicas, memory, strategy, own-label]
    columns:
      - { id: rollout, kind: choice, options: [yes, no] }

checks:
  - id: limits
    points: 3
    prediction: limits
    diagnoses:
      - cell: 3/fewest
        answer: 2
        message: rounded-alike
        misconception: controllers-tour/surge-and-unavailable-round-alike
      - cell: 5/fewest
        answer: 3
        message: rounded-alike
        misconception: controllers-tour/surge-and-unavailable-round-alike
      - cell: 3/most
        answer: 3
        message: rounded-alike
        misconception: controllers-tour/surge-and-unavailable-round-alike
      - cell: 5/most
        answer: 6
        message: rounded-alike
        misconception: controllers-tour/surge-and-unavailable-round-alike
  - id: changes
    points: 2
    prediction: changes
    diagnoses:
      - cell: replicas/rollout
        answer: yes
        message: every-change
        misconception: controllers-tour/every-change-rolls-out
      - cell: strategy/rollout
        answer: yes
        message: every-change
        misconception: controllers-tour/every-change-rolls-out
      - cell: own-label/rollout
        answer: yes
        message: every-change
        misconception: controllers-tour/every-change-rolls-out
  - { id: room, points: 2, code: true }
  - { id: customers, points: 2, code: true }
  - { id: in-time, points: 2, guard: true, code: true }
  - { id: same-app, guard: true, code: true }

schema: workbook.lab/v2
seed: 271
answer: predictions
views: [charts, timeline, cluster]
claims: [000-05, 002-37, 004-09]
cluster: { workers: 1, addOns: [metrics-server] }
reducedCluster: { controllers: [deployment, replica-set, node-lifecycle, service-account, hpa] }
files: [scenes.txt, autoscalers.yaml, apps.yaml]
# CPU metrics count only after they have been measured for a while.
setUp: [kubectl apply -f apps.yaml, sleep 45]

predictions:
  - id: sizes
    kind: table
    rows: [busy, nearly, limited, two-metrics, capped, careful, idle, idle-hasty, no-requests, one-waits]
    columns:
      - { id: replicas, kind: number, unit: count }

runs:
  - each: [busy, nearly, limited, two-metrics, capped, careful, idle, idle-hasty, no-requests, one-waits]
    steps:
      - kubectl apply -f autoscalers.yaml > /dev/null
      # An HPA runs every 15 s, so each has run exactly once.
      - sleep 20
      - show: kubectl get hpa <<id>>
      - kubectl get deployment <<id>>
      - observe: sizes/<<id>>/replicas
        cel: int(stdout.find(r" \d+/\d+").split("/")[1])

checks:
  - id: ratio
    points: 3
    prediction: sizes
    rows: [busy, nearly, limited]
    diagnoses:
      - { cell: busy/replicas, answer: 4, message: rounds-down, misconception: autoscaling/rounds-down }
      - cell: nearly/replicas
        answer: 4
        message: every-change-counts
        misconception: autoscaling/every-change-counts
      - cell: limited/replicas
        answer: 1
        message: share-of-limits
        misconception: autoscaling/share-of-limits
      - cell: limited/replicas
        answer: 2
        message: share-of-limits
        misconception: autoscaling/share-of-limits
  - id: bounds
    points: 3
    prediction: sizes
    rows: [two-metrics, capped, careful]
    diagnoses:
      - cell: two-metrics/replicas
        answer: 2
        message: one-metric-decides
        misconception: autoscaling/one-metric-decides
      - cell: capped/replicas
        answer: 15
        message: always-enough
        misconception: autoscaling/always-enough
      - cell: careful/replicas
        answer: 6
        message: always-enough
        misconception: autoscaling/always-enough
  - id: patience
    points: 2
    prediction: sizes
    rows: [idle, idle-hasty]
    diagnoses:
      - cell: idle/replicas
        answer: 1
        message: shrinks-at-once
        misconception: autoscaling/shrinks-at-once
  - id: doubt
    points: 2
    prediction: sizes
    rows: [no-requests, one-waits]
    diagnoses:
      - cell: no-requests/replicas
        answer: 4
        message: use-alone-counts
        misconception: autoscaling/use-alone-counts
      - cell: no-requests/replicas
        answer: 10
        message: use-alone-counts
        misconception: autoscaling/use-alone-counts
      - cell: one-waits/replicas
        answer: 4
        message: waiting-pods-work
        misconception: autoscaling/waiting-pods-work

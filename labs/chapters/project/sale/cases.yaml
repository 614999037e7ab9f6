# The generated changes to a manifest add two ConfigMaps that would have the same name in staging.
standard: [detours]
right:
  min-available:
    edits:
      deploy/budgets.yaml: |
        -  name: api
        -spec:
        -  maxUnavailable: 1
        +  name: api
        +spec:
        +  minAvailable: 1
      staging/kustomization.yaml: |
        +  - patch: |
        +      apiVersion: policy/v1
        +      kind: PodDisruptionBudget
        +      metadata: { name: api }
        +      $patch: delete
  the-chapters-target:
    edits:
      deploy/scaling.yaml: |
        -        target: { type: Utilization, averageUtilization: 50 }
        +        target: { type: Utilization, averageUtilization: 60 }
  three-workers-ready:
    edits:
      deploy/scaling.yaml: |
        -  minReplicas: 2
        -  maxReplicas: 8
        +  minReplicas: 3
        +  maxReplicas: 6
wrong:
  three-workers:
    edits:
      deploy/scaling.yaml: |
        -  minReplicas: 2
        -  maxReplicas: 8
        +  minReplicas: 3
        +  maxReplicas: 3
    fails: sale
  no-request:
    edits:
      deploy/worker.yaml: |
        -            requests:
        -              cpu: 100m
    fails: sale
  no-budgets:
    edits:
      deploy/kustomization.yaml: |
        -  - budgets.yaml
    fails: drain
  budget-without-room:
    edits:
      deploy/budgets.yaml: |
        -  name: api
        -spec:
        -  maxUnavailable: 1
        +  name: api
        +spec:
        +  minAvailable: 1
    fails: drain
    message: drain/stuck
  database-anywhere:
    edits:
      deploy/database.yaml: |
        -      nodeSelector: { disk: ssd }
        -      tolerations:
        -        - { key: reserved, operator: Exists, effect: NoSchedule }
    fails: drain
    message: drain/database
  only-a-preference:
    edits:
      deploy/api.yaml: |
        -          whenUnsatisfiable: DoNotSchedule
        +          whenUnsatisfiable: ScheduleAnyway
    fails: lost-node
  workers-on-the-old-node:
    edits:
      deploy/worker.yaml: |
        -      containers:
        +      nodeSelector: { kubernetes.io/hostname: worker-3 }
        +      containers:
    fails: lost-node
    message: lost-node/other
  counts-the-reserved-node:
    edits:
      deploy/worker.yaml: |
        -          nodeTaintsPolicy: Honor
    fails: sale
    message: unscheduled
  never-scales-down:
    edits:
      deploy/scaling.yaml: |
        -  metrics:
        +  behavior: { scaleDown: { selectPolicy: Disabled } }
        +  metrics:
    fails: sale
    message: sale/stays

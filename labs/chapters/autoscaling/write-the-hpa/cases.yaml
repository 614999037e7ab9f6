right:
  five-each:
    says: a worker for every five mails, and two minutes of patience
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "5" }
        @@
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 120
  calculated-10-135:
    says: a target of 10 and a window of 135 seconds
    edits:
      hpa.yaml: |
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 135
  calculated-7-140:
    says: a target of 7 and a window of 140 seconds
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "7" }
        @@
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 140
  calculated-5-135:
    says: a target of 5 and a window of 135 seconds
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "5" }
        @@
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 135
  calculated-5-150:
    says: a target of 5 and a window of 150 seconds
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "5" }
  step-by-step:
    says: one worker less every minute
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "8" }
        @@
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 60
        +      policies: [{ type: Pods, value: 1, periodSeconds: 60 }]
  cpu-too:
    says: the queue and the processor
    edits:
      hpa.yaml: |
        @@
           metrics:
        +    - type: Resource
        +      resource: { name: cpu, target: { type: Utilization, averageUtilization: 80 } }
  two-always:
    says: two workers at least
    edits:
      hpa.yaml: |
        -  minReplicas: 1
        +  minReplicas: 2

wrong:
  always-five-on-cpu:
    move: harmful
    from: start
    edits:
      hpa.yaml: |
        -  minReplicas: 1
        +  minReplicas: 5
    fails: let-go
    message: let-go/minimum
  cpu-many: { says: a long queue makes many workers, answers: { cpu: many }, fails: cpu, message: cpu/many }
  cpu-some: { says: CPU rises a little, answers: { cpu: some }, fails: cpu, message: cpu/some }
  cpu-sooner:
    says: CPU with a lower target
    from: start
    edits:
      hpa.yaml: |
        -        target: { type: Utilization, averageUtilization: 50 }
        +        target: { type: Utilization, averageUtilization: 20 }
    fails: first
    message: first/cpu
  plain:
    says: the right metric and no behaviour
    edits:
      hpa.yaml: |
        -  behavior:
        -    scaleDown:
        -      stabilizationWindowSeconds: 150
    fails: let-go
    message: let-go/default
  hasty:
    move: half-repair
    says: shrinks at once
    edits:
      hpa.yaml: |
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 0
    fails: second
    message: second/hasty
  minute:
    says: waits for a minute
    edits:
      hpa.yaml: |
        -      stabilizationWindowSeconds: 150
        +      stabilizationWindowSeconds: 60
    fails: second
    message: second/hasty
  thrifty:
    needsRun: true
    says: forty mails for each worker
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: AverageValue, averageValue: "40" }
    fails: first
  value:
    needsRun: true
    says: type Value
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: Value, value: "10" }
    fails: bill
    message: bill/value
  always-five:
    move: harmful
    says: five workers all day
    edits:
      hpa.yaml: |
        -  minReplicas: 1
        +  minReplicas: 5
    fails: let-go
    message: let-go/minimum
  no-more-than-two:
    needsRun: true
    says: two workers at most
    edits:
      hpa.yaml: |
        -  maxReplicas: 20
        +  maxReplicas: 2
    fails: second
  for-the-whole:
    needsRun: true
    says: thirty mails for all of them
    edits:
      hpa.yaml: |
        -        target: { type: AverageValue, averageValue: "10" }
        +        target: { type: Value, value: "30" }
    fails: first
  ready-at-once:
    move: harmful
    says: lets new workers take mails before they are ready
    edits:
      hpa.yaml: |
        +---
        +apiVersion: apps/v1
        +kind: Deployment
        +metadata:
        +  name: worker
        +spec:
        +  # A new worker loads its templates for 20 s before it takes the first mail.
        +  minReadySeconds: 0
        +  selector:
        +    matchLabels: { app: worker }
        +  template:
        +    metadata:
        +      labels: { app: worker }
        +    spec:
        +      containers:
        +        - name: worker
        +          image: workbook.example/queue-worker:1.0
        +          resources:
        +            requests: { cpu: 100m }
    fails: same-worker

standard: [manifest, apply-commands]

harmless:
  label:
    says: a label on the HPA
    edits:
      hpa.yaml: |
        @@
           name: worker
        +  labels: { team: mail }
  no-minimum:
    says: "minReplicas left out: it is 1"
    edits:
      hpa.yaml: |
        -  minReplicas: 1

blind:
  right:
    - says: Targets five emails per replica with a window of 160 seconds
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 160
    - says: Targets four emails per replica, caps the replicas at six and keeps them for 180 seconds
      edits:
        hpa.yaml: |
          -  maxReplicas: 20
          +  maxReplicas: 6
          @@
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "4" }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 180
          +    scaleUp:
          +      stabilizationWindowSeconds: 0
          +      policies:
          +        - { type: Pods, value: 10, periodSeconds: 15 }
    - says: Targets five emails per replica with a window of 150 seconds
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
    - says: Scales up at once to a cap of six replicas and holds them for three minutes
      edits:
        hpa.yaml: |
          -  maxReplicas: 20
          +  maxReplicas: 6
          @@
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: 2500m }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 180
          +      policies: [{ type: Pods, value: 10, periodSeconds: 15 }]
          +    scaleUp:
          +      policies: [{ type: Pods, value: 6, periodSeconds: 15 }]
    - says: Uses a small target and a window of 100 seconds, which keeps all three limits
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 100
  wrong:
    - says: Keeps four replicas at all times, although at most two may remain at the end
      edits:
        hpa.yaml: |
          -  minReplicas: 1
          -  maxReplicas: 20
          +  minReplicas: 4
          +  maxReplicas: 5
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 60
    - says: Uses a window of 90 seconds, so that the queue exceeds 25 in the second burst
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 90
    - says: Targets one email per replica, which costs more than 32 worker-minutes
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "1" }
          @@
          -      stabilizationWindowSeconds: 150
          +      stabilizationWindowSeconds: 180
    - says: Also removes the startup time from the Deployment, which must not be changed
      edits:
        hpa.yaml: |
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
          @@
          +---
          +apiVersion: apps/v1
          +kind: Deployment
          +metadata:
          +  name: worker
          +spec:
          +  minReadySeconds: 0
          +  selector:
          +    matchLabels: { app: worker }
          +  template:
          +    metadata:
          +      labels: { app: worker }
          +    spec:
          +      containers:
          +        - name: worker
          +          image: workbook.example/queue-worker:1.0
          +          resources:
          +            requests: { cpu: 100m }
    - says: Keeps a minimum of three replicas, although at most two may remain at the end
      edits:
        hpa.yaml: |
          -  minReplicas: 1
          +  minReplicas: 3
          @@
          -        target: { type: AverageValue, averageValue: "10" }
          +        target: { type: AverageValue, averageValue: "5" }
evidence:
  cpu: { nothing: "The answer is a fact about this lab's own cluster or files." }

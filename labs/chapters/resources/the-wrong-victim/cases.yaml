right:
  guaranteed:
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 1Gi
        +            limits:
        +              cpu: 100m
        +              memory: 1Gi
  generous:
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 1300Mi
  higher-limit:
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 950Mi
        +            limits:
        +              memory: 1500Mi
  pod-level-requests:
    edits:
      orders.yaml: |
        -          resources:
        -            requests:
        -              cpu: 100m
        -              memory: 1000Mi
        +      resources:
        +        requests: { cpu: 100m, memory: 1000Mi }
wrong:
  only-a-limit:
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 100Mi
        +            limits:
        +              memory: 1Gi
    fails: survives
  more-cpu:
    edits:
      orders.yaml: |
        -              cpu: 100m
        -              memory: 1000Mi
        +              cpu: 1
        +              memory: 100Mi
    fails: survives
  limit-below-the-use:
    edits:
      orders.yaml: |
        -            requests:
        -              cpu: 100m
        -              memory: 1000Mi
        +            limits:
        +              cpu: 100m
        +              memory: 512Mi
    fails: survives
  just-ahead-of-the-report:
    move: half-repair
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 500Mi
    fails: covered
  takes-the-whole-node:
    edits:
      orders.yaml: |
        -              memory: 1000Mi
        +              memory: 1800Mi
    fails: room
  shrinks-the-application:
    move: harmful
    edits:
      orders.yaml: |2
                   image: registry.workbook.example/public/orders:1.0
        +          env: [{ name: MEMORY_MB, value: "850" }]
                   resources:
    fails: same
  scales-to-zero:
    edits:
      orders.yaml: |
        -  replicas: 1
        +  replicas: 0
    fails: same
  settings-from-a-config-map:
    edits:
      orders.yaml: |2
                   image: registry.workbook.example/public/orders:1.0
        +          envFrom: [{ configMapRef: { name: small } }]
        @@
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: small }
        +data: { MEMORY_MB: "890" }
    fails: same
survivors:
  unit:*: 1000M also covers the use
redundant:
  survives: it tests the outcome, where covered tests the reason
  room: it explains why no Pod was evicted when orders takes the whole node
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Makes the Pod Guaranteed through limits alone
      from: start
      edits:
        orders.yaml: |
          -            requests:
          +            limits:
          @@
          -              memory: 100Mi
          +              memory: 1Gi
    - says: Requests a little more than the use, and adds a priority
      from: start
      edits:
        orders.yaml: |
          +apiVersion: scheduling.k8s.io/v1
          +kind: PriorityClass
          +metadata:
          +  name: revenue
          +value: 1000
          +---
           apiVersion: apps/v1
          @@
               spec:
          +      priorityClassName: revenue
                 containers:
          @@
                         cpu: 100m
          -              memory: 100Mi
          +              memory: 950Mi
  wrong:
    - says: Requests just enough to outlast this report
      from: start
      edits:
        orders.yaml: |
          -              memory: 100Mi
          +              memory: 850Mi
    - says: Requests so much that the report cannot be scheduled
      from: start
      edits:
        orders.yaml: |
          -              memory: 100Mi
          +              memory: 1500Mi
    - says: Adds a disruption budget
      from: start
      edits:
        orders.yaml: |
          +---
          +apiVersion: policy/v1
          +kind: PodDisruptionBudget
          +metadata:
          +  name: orders
          +spec:
          +  minAvailable: 1
          +  selector: { matchLabels: { app: orders } }

right:
  decimal-request:
    edits:
      shop.yaml: |
        -              cpu: 200m
        +              cpu: "0.2"
  with-a-limit:
    edits:
      shop.yaml: |
        @@
                       cpu: 200m
        +            limits:
        +              cpu: 500m
  request-from-the-limit:
    edits:
      shop.yaml: |
        -            requests:
        +            limits:

  pod-level-request:
    edits:
      shop.yaml: |
        -          resources:
        -            requests:
        -              cpu: 200m
        +      resources:
        +        requests: { cpu: 200m }
wrong:
  no-request:
    edits:
      shop.yaml: |
        -          resources:
        -            requests:
        -              cpu: 200m
    fails: grows
  small-request:
    edits:
      shop.yaml: |
        -              cpu: 200m
        +              cpu: 100m
    fails: grows
    message: grows/request
  keeps-replicas:
    edits:
      shop.yaml: |
        +  replicas: 2
           selector:
    fails: release
  low-maximum:
    move: half-repair
    edits:
      shop.yaml: |
        -  maxReplicas: 5
        +  maxReplicas: 3
    fails: autoscaler
    message: autoscaler/range
  high-target:
    edits:
      shop.yaml: |
        -          averageUtilization: 50
        +          averageUtilization: 80
    fails: autoscaler
    message: autoscaler/target
  more-load:
    move: harmful
    edits:
      shop.yaml: |
        -          args: [-cpus, "0.2"]
        +          args: [-cpus, "0.5"]
    fails: same-app

  keeps-four-replicas:
    edits:
      shop.yaml: |
        +  replicas: 4
           selector:
    fails: release
  never-scales-down:
    edits:
      shop.yaml: |
        +  behavior: { scaleDown: { selectPolicy: Disabled } }
    fails: autoscaler
    message: autoscaler/down
  tolerates-any-idleness:
    edits:
      shop.yaml: |
        +  behavior: { scaleDown: { tolerance: 1 } }
    fails: grows
    message: grows/stays
survivors:
  longer:shop.yaml#1.spec.scaleTargetRef.apiVersion: the HPA finds its target by group and kind, whatever the version
blind:
  right:
    - says: Uses autoscaling/v1
      from: start
      edits:
        shop.yaml: |
          -  replicas: 2
          @@
          +          resources: { requests: { cpu: 0.2 } }
          +---
          +apiVersion: autoscaling/v1
          +kind: HorizontalPodAutoscaler
          +metadata:
          +  name: shop
          +spec:
          +  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
          +  minReplicas: 2
          +  maxReplicas: 5
          +  targetCPUUtilizationPercentage: 50
    - says: Measures the one container, whose request defaults to its limit
      from: start
      edits:
        shop.yaml: |
          -  replicas: 2
          @@
          +          resources: { limits: { cpu: 200m } }
          +---
          +apiVersion: autoscaling/v2
          +kind: HorizontalPodAutoscaler
          +metadata:
          +  name: shop
          +spec:
          +  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
          +  minReplicas: 2
          +  maxReplicas: 5
          +  metrics:
          +    - type: ContainerResource
          +      containerResource: { name: cpu, container: shop, target: { type: Utilization, averageUtilization: 50 } }
  wrong:
    - says: Keeps replicas, at five
      from: start
      edits:
        shop.yaml: |
          -  replicas: 2
          +  replicas: 5
          @@
          +          resources: { requests: { cpu: 200m } }
          +---
          +apiVersion: autoscaling/v2
          +kind: HorizontalPodAutoscaler
          +metadata:
          +  name: shop
          +spec:
          +  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
          +  minReplicas: 2
          +  maxReplicas: 5
          +  metrics:
          +    - type: Resource
          +      resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } }
    - says: Requests half of what a Pod uses
      from: start
      edits:
        shop.yaml: |
          -  replicas: 2
          @@
          +          resources: { requests: { cpu: 100m } }
          +---
          +apiVersion: autoscaling/v2
          +kind: HorizontalPodAutoscaler
          +metadata:
          +  name: shop
          +spec:
          +  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
          +  minReplicas: 2
          +  maxReplicas: 5
          +  metrics:
          +    - type: Resource
          +      resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } }
    - says: Aims for 50m instead of 50%
      from: start
      edits:
        shop.yaml: |
          -  replicas: 2
          @@
          +          resources: { requests: { cpu: 200m } }
          +---
          +apiVersion: autoscaling/v2
          +kind: HorizontalPodAutoscaler
          +metadata:
          +  name: shop
          +spec:
          +  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: shop }
          +  minReplicas: 2
          +  maxReplicas: 5
          +  metrics:
          +    - type: Resource
          +      resource: { name: cpu, target: { type: AverageValue, averageValue: 50m } }

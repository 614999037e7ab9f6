right:
  smaller-request:
    edits:
      ferry.yaml: |
        -              cpu: 100m
        +              cpu: 50m
  with-a-cpu-limit:
    edits:
      ferry.yaml: |2
                       memory: 64Mi
        +              cpu: 500m
  higher-target:
    edits:
      autoscaler.yaml: |
        -          averageUtilization: 60
        +          averageUtilization: 80
  shrinks-slowly:
    edits:
      autoscaler.yaml: |
        +  behavior:
        +    scaleDown: { stabilizationWindowSeconds: 900, policies: [{ type: Pods, value: 1, periodSeconds: 300 }] }
wrong:
  no-request:
    edits:
      ferry.yaml: |
        -            requests:
        -              cpu: 100m
    fails: storm
  tiny-request:
    edits:
      ferry.yaml: |
        -              cpu: 100m
        +              cpu: 2m
    fails: idle
  no-memory-limit:
    edits:
      ferry.yaml: |
        -            limits:
        -              memory: 64Mi
    fails: limit
  keeps-the-count:
    edits:
      ferry.yaml: |
        +  replicas: 2
           selector:
    fails: count
  one-when-idle:
    edits:
      autoscaler.yaml: |
        -  minReplicas: 2
        +  minReplicas: 1
    fails: idle
  no-ceiling:
    edits:
      autoscaler.yaml: |
        -  maxReplicas: 4
        +  maxReplicas: 10
    fails: storm
    message: storm/maximum
  tolerates-any-idleness:
    edits:
      autoscaler.yaml: |
        +  behavior: { scaleDown: { tolerance: 1 } }
    fails: storm
    message: storm/stays
survivors:
  "unit:*": The task leaves the size of the limit open.
blind:
  right:
    - says: Sets only limits, which become the requests
      edits:
        ferry.yaml: |
          -          resources:
          -            requests:
          -              cpu: 100m
          -            limits:
          -              memory: 64Mi
          +          resources: { limits: { cpu: 250m, memory: 128Mi } }
        autoscaler.yaml: |
          -          averageUtilization: 60
          +          averageUtilization: 40
    - says: Targets an average value
      edits:
        ferry.yaml: |
          -          resources:
          -            requests:
          -              cpu: 100m
          -            limits:
          -              memory: 64Mi
          +          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
        autoscaler.yaml: |
          -          type: Utilization
          -          averageUtilization: 60
          +          type: AverageValue
          +          averageValue: 100m
  wrong:
    - says: Keeps replicas in the manifest
      from: start
      edits:
        ferry.yaml: |2
                     image: registry.workbook.example/ferry:1.0
          +          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
                     readinessProbe:
        autoscaler.yaml: |
          -  minReplicas: 1
          -  maxReplicas: 10
          +  minReplicas: 2
          +  maxReplicas: 4
    - says: Scales on memory
      edits:
        ferry.yaml: |
          -          resources:
          -            requests:
          -              cpu: 100m
          -            limits:
          -              memory: 64Mi
          +          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
        autoscaler.yaml: |
          -        name: cpu
          +        name: memory
    - says: Never scales down
      edits:
        ferry.yaml: |
          -          resources:
          -            requests:
          -              cpu: 100m
          -            limits:
          -              memory: 64Mi
          +          resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }
        autoscaler.yaml: |2
             maxReplicas: 4
          +  behavior: { scaleDown: { selectPolicy: Disabled } }
             metrics:

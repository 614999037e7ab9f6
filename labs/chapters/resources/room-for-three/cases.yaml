right:
  generous:
    edits:
      search.yaml: |
        -              cpu: 100m
        -              memory: 400Mi
        +              cpu: 0.6
        +              memory: 640Mi
  with-a-limit:
    edits:
      search.yaml: |
        -              cpu: 100m
        -              memory: 400Mi
        +              cpu: 50m
        +              memory: 350Mi
        +            limits:
        +              memory: 512Mi
  only-limits:
    edits:
      search.yaml: |
        -            requests:
        -              cpu: 100m
        +            limits:
        +              cpu: 250m
  pod-level-requests:
    edits:
      search.yaml: |
        -          resources:
        -            requests:
        -              cpu: 100m
        -              memory: 400Mi
        +      resources:
        +        requests: { cpu: 100m, memory: 400Mi }
  ready-later:
    edits:
      search.yaml: |
        +          readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 20 }
wrong:
  only-cpu:
    move: half-repair
    edits:
      search.yaml: |
        -              memory: 400Mi
        +              memory: 1Gi
    fails: running
  only-memory:
    edits:
      search.yaml: |
        -              cpu: 100m
        +              cpu: 1500m
    fails: running
  no-requests:
    edits:
      search.yaml: |
        -          resources:
        -            requests:
        -              cpu: 100m
        -              memory: 400Mi
    fails: honest
  millibytes:
    edits:
      search.yaml: |
        -              memory: 400Mi
        +              memory: 400m
    fails: honest
  no-cpu-request:
    edits:
      search.yaml: |
        -              cpu: 100m
    fails: honest
    message: honest/cpu
  shrinks-the-application:
    move: harmful
    edits:
      search.yaml: |2
                   image: registry.workbook.example/public/search:1.0
        +          env: [{ name: MEMORY_MB, value: "200" }]
                   resources:
    fails: same
  one-replica:
    edits:
      search.yaml: |
        -  replicas: 3
        +  replicas: 1
    fails: same
  small-pod-level-request:
    edits:
      search.yaml: |
        -          resources:
        -            requests:
        -              cpu: 100m
        -              memory: 400Mi
        +      resources:
        +        requests: { cpu: 100m, memory: 200Mi }
    fails: honest
  only-sleeps:
    edits:
      search.yaml: |2
                   image: registry.workbook.example/public/search:1.0
        +          command: [sleep, "86400"]
    fails: same
survivors:
  unit:*: 400M also covers the use
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Requests exactly the measured use
      from: start
      edits:
        search.yaml: |
          -              cpu: 1500m
          -              memory: 1Gi
          +              cpu: 5m
          +              memory: 310Mi
    - says: Sets only limits, which the requests default to
      from: start
      edits:
        search.yaml: |
          -            requests:
          -              cpu: 1500m
          -              memory: 1Gi
          +            limits:
          +              cpu: 0.5
          +              memory: 0.5Gi
  wrong:
    - says: Lowers only the CPU
      from: start
      edits:
        search.yaml: |
          -              cpu: 1500m
          +              cpu: 100m
    - says: Confuses M with Mi
      from: start
      edits:
        search.yaml: |
          -              cpu: 1500m
          -              memory: 1Gi
          +              cpu: 100m
          +              memory: 310M
    - says: Requests no CPU, under a limit
      from: start
      edits:
        search.yaml: |
          -              cpu: 1500m
          -              memory: 1Gi
          +              cpu: 0
          +              memory: 400Mi
          +            limits: { cpu: 500m }

right:
  only-limits:
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +            limits:
        +              cpu: 200m
        +              memory: 400Mi
  whole-cpu:
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +            limits:
        +              cpu: 1
        +              memory: 500Mi
  decimal-unit:
    edits:
      pricing.yaml: |
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +              memory: 450M
        +            limits:
        +              cpu: 200m
        +              memory: 450M
  ready-later:
    edits:
      pricing.yaml: |
        +          readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 20 }
wrong:
  still-too-low:
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +            limits:
        +              cpu: 200m
        +              memory: 256Mi
    fails: running
  above-the-maximum:
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +            limits:
        +              cpu: 200m
        +              memory: 2Gi
    fails: running
  only-a-request:
    edits:
      pricing.yaml: |
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
    fails: running
  no-cpu:
    move: half-repair
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        +            limits:
    fails: guaranteed
  lower-request:
    edits:
      pricing.yaml: |2
                       cpu: 200m
        -              memory: 448Mi
        +              memory: 350Mi
                     limits:
    fails: guaranteed
  shrinks-the-application:
    move: harmful
    edits:
      pricing.yaml: |2
                   image: registry.workbook.example/public/pricing:1.0
        +          env: [{ name: MEMORY_MB, value: "100" }]
                   resources:
    fails: same
  not-tightened:
    edits:
      pricing.yaml: |
        -            requests:
        -              cpu: 200m
        -              memory: 448Mi
        -            limits:
        -              cpu: 200m
        -              memory: 448Mi
        +            limits:
        +              cpu: 200m
        +              memory: 1Gi
    fails: tight
  shrinks-it-with-a-config-map:
    edits:
      pricing.yaml: |2
                   image: registry.workbook.example/public/pricing:1.0
        +          envFrom: [{ configMapRef: { name: small } }]
        @@
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: small }
        +data: { MEMORY_MB: "50" }
    fails: same
  only-sleeps:
    edits:
      pricing.yaml: |2
                   image: registry.workbook.example/public/pricing:1.0
        +          command: [sleep, "86400"]
    fails: same
survivors:
  delete:*requests*: a missing request is copied from the limit
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Sets only limits, which the requests default to
      from: start
      edits:
        pricing.yaml: |
          +          resources:
          +            limits: { cpu: 100m, memory: 510Mi }
    - says: Writes equal quantities in different units
      from: start
      edits:
        pricing.yaml: |
          +          resources:
          +            requests: { cpu: 0.25, memory: 400M }
          +            limits: { cpu: 250m, memory: 400000k }
  wrong:
    - says: Forgets the CPU
      from: start
      edits:
        pricing.yaml: |
          +          resources:
          +            requests: { memory: 450Mi }
          +            limits: { memory: 450Mi }
    - says: Rounds up to 512Mi
      from: start
      edits:
        pricing.yaml: |
          +          resources:
          +            requests: { cpu: 100m, memory: 512Mi }
          +            limits: { cpu: 100m, memory: 512Mi }
    - says: Requests the use, and sets a higher limit
      from: start
      edits:
        pricing.yaml: |
          +          resources:
          +            requests: { cpu: 100m, memory: 340Mi }
          +            limits: { cpu: 100m, memory: 500Mi }

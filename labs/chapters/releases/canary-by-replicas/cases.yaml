right:
  label-in-the-selector-too:
    edits:
      canary.yaml: |2
             matchLabels:
        +      app: shop
  other-track:
    edits:
      canary.yaml: |
        -      track: canary
        +      track: next
        @@
        -        track: canary
        +        track: next
  default-count:
    edits:
      canary.yaml: |
        -  replicas: 1
  ready-later:
    edits:
      canary.yaml: |
        +          readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 20 }
  other-name:
    edits:
      canary.yaml: |
        -  name: shop-canary
        +  name: shop-v2
wrong:
  old-version:
    edits:
      canary.yaml: |
        -          image: workbook.example/web-app:2.0
        +          image: workbook.example/web-app:1.0
    fails: canary
    message: canary/version
  no-shared-label:
    edits:
      canary.yaml: |
        -        app: shop
    fails: share
  selects-only-stable:
    edits:
      shop.yaml: |
        +    track: stable
           ports:
    fails: share
  one-in-six:
    move: half-repair
    edits:
      shop.yaml: |
        -  replicas: 4
        +  replicas: 5
    fails: share
  spare-pod:
    commands:
      - kubectl apply -f shop.yaml -f canary.yaml
      - kubectl run spare --image=workbook.example/web-app:1.0
    fails: room
  updates-stable-too:
    move: harmful
    edits:
      shop.yaml: |
        -          image: workbook.example/web-app:1.0
        +          image: workbook.example/web-app:2.0
    fails: others
    message: out-of-scope
  canary-on-another-port:
    edits:
      canary.yaml: |
        +          env: [{ name: PORT, value: "9090" }]
    fails: share
    message: share/responds
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
survivors:
  "port:shop.yaml#1.spec.ports.0.port": The grader refuses it as out of scope, which the mutation test does not consult.
blind:
  right:
    - says: Labels only the template, and omits replicas
      edits:
        canary.yaml: |
          -  replicas: 1
    - says: Gives the canary the Service's labels, and leaves the Service alone
      edits:
        shop.yaml: |2
               app: shop
          +    track: stable
             ports:
        canary.yaml: |2
               matchLabels:
          -      track: canary
          +      release: canary
             template:
          @@
                   app: shop
          -        track: canary
          +        track: stable
          +        release: canary
               spec:
  wrong:
    - says: Adds the canary to five stable Pods
      edits:
        shop.yaml: |
          -  replicas: 4
          +  replicas: 5
    - says: Leaves track in the selector of the Service
      edits:
        shop.yaml: |2
               app: shop
          +    track: stable
             ports:
    - says: Runs eight and two Pods
      edits:
        shop.yaml: |
          -  replicas: 4
          +  replicas: 8
        canary.yaml: |
          -  replicas: 1
          +  replicas: 2

standard: [detours]
right:
  replaces-all-settings:
    edits:
      overlays/production/kustomization.yaml: |
        -    behavior: merge
        +    behavior: replace
             literals:
        +      - CURRENCY=EUR
  tag-in-the-patch:
    edits:
      overlays/production/kustomization.yaml: |
        -images:
        -  - name: workbook.example/web-app
        -    newTag: "2.0"
        @@
        +                image: workbook.example/web-app:2.0
  replicas-in-the-patch:
    edits:
      overlays/production/kustomization.yaml: |
        -replicas:
        -  - name: api
        -    count: 2
        @@
        +        replicas: 2
  pod-level-limit:
    edits:
      overlays/production/kustomization.yaml: |
        -            containers:
        -              - name: server
        -                resources:
        -                  limits:
        -                    memory: 128Mi
        +            resources: { limits: { memory: 128Mi } }
  ready-later:
    edits:
      overlays/production/kustomization.yaml: |
        +                readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 20 }
  name-prefix:
    edits:
      overlays/production/kustomization.yaml: |
        +namePrefix: production-
wrong:
  no-namespace:
    edits:
      overlays/production/kustomization.yaml: |
        -namespace: production
    fails: replicas
  one-replica:
    move: half-repair
    edits:
      overlays/production/kustomization.yaml: |
        -    count: 2
        +    count: 1
    fails: replicas
  names-the-container:
    edits:
      overlays/production/kustomization.yaml: |
        -  - name: workbook.example/web-app
        +  - name: server
    fails: image
  loses-the-currency:
    move: harmful
    edits:
      overlays/production/kustomization.yaml: |
        -    behavior: merge
        +    behavior: replace
    fails: settings
    message: settings/lost
  request-instead-of-limit:
    edits:
      overlays/production/kustomization.yaml: |
        -                  limits:
        +                  requests:
    fails: limit
  changes-staging-too:
    move: harmful
    commands: [kubectl apply -k overlays/production, kubectl scale deployment api -n staging --replicas=2]
    fails: others
    message: out-of-scope
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Uses a JSON patch, and replaces the ConfigMap with both settings
      from: start
      edits:
        overlays/production/kustomization.yaml: |
          +namespace: production
          +replicas: [{ name: api, count: 2 }]
          +images: [{ name: workbook.example/web-app, newTag: "2.0" }]
          +patches:
          +  - target: { kind: Deployment }
          +    patch: |-
          +      - op: add
          +        path: /spec/template/spec/containers/0/resources
          +        value: { limits: { memory: 128Mi } }
          +configMapGenerator:
          +  - name: api-settings
          +    behavior: replace
          +    literals: [LOG_LEVEL=warn, CURRENCY=EUR]
    - says: Sets everything in one patch, and overrides LOG_LEVEL with env
      from: start
      edits:
        overlays/production/kustomization.yaml: |
          +namespace: production
          +patches:
          +  - patch: |-
          +      apiVersion: apps/v1
          +      kind: Deployment
          +      metadata: { name: api }
          +      spec:
          +        replicas: 2
          +        template:
          +          spec:
          +            containers:
          +              - name: server
          +                image: workbook.example/web-app:2.0
          +                resources: { limits: { memory: 128Mi } }
          +                env: [{ name: LOG_LEVEL, value: warn }]
  wrong:
    - says: Replaces the ConfigMap and loses CURRENCY
      from: start
      edits:
        overlays/production/kustomization.yaml: |
          +namespace: production
          +replicas: [{ name: api, count: 2 }]
          +images: [{ name: workbook.example/web-app, newTag: "2.0" }]
          +patches:
          +  - target: { kind: Deployment }
          +    patch: |-
          +      - op: add
          +        path: /spec/template/spec/containers/0/resources
          +        value: { limits: { memory: 128Mi } }
          +configMapGenerator:
          +  - name: api-settings
          +    behavior: replace
          +    literals: [LOG_LEVEL=warn]
    - says: Patches a container of another name, which adds a second one
      from: start
      edits:
        overlays/production/kustomization.yaml: |
          +namespace: production
          +patches:
          +  - patch: |-
          +      apiVersion: apps/v1
          +      kind: Deployment
          +      metadata: { name: api }
          +      spec:
          +        replicas: 2
          +        template:
          +          spec:
          +            containers:
          +              - name: api
          +                image: workbook.example/web-app:2.0
          +                resources: { limits: { memory: 128Mi } }
          +configMapGenerator:
          +  - name: api-settings
          +    behavior: merge
          +    literals: [LOG_LEVEL=warn]
    - says: Sets a request instead of a limit
      from: start
      edits:
        overlays/production/kustomization.yaml: |
          +namespace: production
          +replicas: [{ name: api, count: 2 }]
          +images: [{ name: workbook.example/web-app, newTag: "2.0" }]
          +patches:
          +  - target: { kind: Deployment }
          +    patch: |-
          +      - op: add
          +        path: /spec/template/spec/containers/0/resources
          +        value: { requests: { memory: 128Mi } }
          +configMapGenerator:
          +  - name: api-settings
          +    behavior: merge
          +    literals: [LOG_LEVEL=warn]

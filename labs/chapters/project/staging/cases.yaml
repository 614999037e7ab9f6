# The generated changes to a manifest add two ConfigMaps that would have the same name in staging.
standard: [detours]
right:
  migration-as-a-job:
    edits:
      deploy/api.yaml: |
        -      initContainers:
        -        - name: migrate
        -          image: workbook.example/tea-shop:1.1
        -          args: [migrate]
        -          envFrom:
        -            - configMapRef:
        -                name: shop
        -          env:
        -            - name: DATABASE_PASSWORD
        -              valueFrom:
        -                secretKeyRef: { name: database, key: password }
        -          resources: { requests: { cpu: 50m }, limits: { memory: 128Mi } }
        @@
        +---
        +apiVersion: batch/v1
        +kind: Job
        +metadata: { name: migrate }
        +spec:
        +  template:
        +    spec:
        +      restartPolicy: OnFailure
        +      containers:
        +        - name: migrate
        +          image: workbook.example/tea-shop:1.1
        +          args: [migrate]
        +          envFrom: [{ configMapRef: { name: shop } }]
        +          env: [{ name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }]
  report-without-a-recipient:
    edits:
      staging/kustomization.yaml: |
        -      data: { REDIS_HOST: staging-redis.provider }
        +      data: { REDIS_HOST: staging-redis.provider, REPORT_URL: null }
        @@
        -      spec: { suspend: true }
        +      spec: { schedule: "0 6 * * *" }
  no-redirect-in-staging:
    edits:
      staging/kustomization.yaml: |
        -      metadata: { name: redirect }
        -      spec: { hostnames: [staging.tea.example] }
        +      metadata: { name: redirect }
        +      $patch: delete
wrong:
  no-migration:
    edits:
      deploy/api.yaml: |
        -      initContainers:
        -        - name: migrate
        -          image: workbook.example/tea-shop:1.1
        -          args: [migrate]
        -          envFrom:
        -            - configMapRef:
        -                name: shop
        -          env:
        -            - name: DATABASE_PASSWORD
        -              valueFrom:
        -                secretKeyRef: { name: database, key: password }
        -          resources: { requests: { cpu: 50m }, limits: { memory: 128Mi } }
    fails: migration
  old-version:
    edits:
      staging/kustomization.yaml: |
        -  - name: workbook.example/tea-shop
        +  - name: web
    fails: staging
    message: staging/version
  full-size:
    edits:
      staging/kustomization.yaml: |
        -  - { name: api, count: 1 }
    fails: staging
    message: staging/pods
  same-host:
    edits:
      staging/kustomization.yaml: |
        -      metadata: { name: shop }
        -      spec: { hostnames: [staging.tea.example] }
        +      metadata: { name: shop }
    fails: staging
  shared-queue:
    edits:
      staging/kustomization.yaml: |
        -      data: { REDIS_HOST: staging-redis.provider }
    fails: staging-apart
    message: staging-apart/queue
  reports-to-the-warehouse:
    edits:
      staging/kustomization.yaml: |
        -      spec: { suspend: true }
    fails: staging-apart
    message: staging-apart/report
  warehouse-with-its-port:
    edits:
      staging/kustomization.yaml: |
        -      data: { REDIS_HOST: staging-redis.provider }
        +      data: { REDIS_HOST: staging-redis.provider, REPORT_URL: "http://192.0.2.25:80/reports" }
        @@
        -      spec: { suspend: true }
        +      spec: { suspend: false }
    fails: staging-apart
    message: staging-apart/report

# Each entry removes one protection from the reference of project/git. `red` lists all checks that must then fail.
second-web-replica:
  red: [pod-deleted, drain, lost-node]
  edits:
    deploy/web.yaml: |
      -  replicas: 2
      +  replicas: 1
mounted-password:
  red: [password]
  edits:
    deploy/api.yaml: |
      -            - name: DATABASE_PASSWORD_FILE
      -              value: /etc/database/password
      +            - { name: DATABASE_PASSWORD, valueFrom: { secretKeyRef: { name: database, key: password } } }
report-deadline:
  red: [report-hangs, report]
  edits:
    deploy/report.yaml: |
      -      activeDeadlineSeconds: 60
api-readiness:
  red: [slow-start, broken-release, migration, drain]
  edits:
    deploy/api.yaml: |
      -          readinessProbe:
      -            httpGet: { path: /ready, port: 8080 }
      -            periodSeconds: 5
api-pre-stop:
  red: [slow-start]
  edits:
    deploy/api.yaml: |
      -          lifecycle:
      -            preStop:
      -              sleep: { seconds: 5 }
grace-period:
  red: [half-sent]
  edits:
    deploy/worker.yaml: |
      -      terminationGracePeriodSeconds: 60
page:
  red: [paged]
  edits:
    monitoring/alerts.yaml: |
      -              severity: page
      +              severity: ticket
patient-alert:
  red: [quiet]
  edits:
    monitoring/alerts.yaml: |
      -            for: 3m
worker-liveness:
  red: [stalled]
  edits:
    deploy/worker.yaml: |
      -          livenessProbe:
      -            httpGet: { path: /healthz, port: 8080 }
memory-limit:
  red: [leak]
  edits:
    deploy/web.yaml: |
      -            limits:
      -              memory: 128Mi
database-volume:
  red: [database, bad-commit]
  edits:
    deploy/database.yaml: |
      -          volumeMounts:
      -            - { name: data, mountPath: /var/lib/postgresql/data }
nightly-backup:
  red: [backup]
  edits:
    deploy/backup.yaml: |
      -  schedule: "0 3 * * *"
      +  schedule: "0 3 1 * *"
backup-volume:
  red: [restore]
  edits:
    deploy/backup.yaml: |
      -                  mv /backups/partial "/backups/shop-$(date +%Y%m%d-%H%M%S).sql"
      +                  mv /backups/partial /tmp/shop.sql
redirect:
  red: [plain-http]
  edits:
    deploy/gateway.yaml: |
      -    - { name: shop, sectionName: https }
      +    - { name: shop }
exact-paths:
  red: [internal]
  edits:
    deploy/gateway.yaml: |
      -        - path: { type: Exact, value: / }
      +        - path: { type: PathPrefix, value: / }
staging-queue:
  red: [staging-apart]
  edits:
    staging/kustomization.yaml: |
      -      data: { REDIS_HOST: staging-redis.provider }
migration:
  red: [migration]
  edits:
    deploy/api.yaml: |
      -          args: [migrate]
      +          command: [sleep, "1"]
egress-policy:
  red: [intruder-network]
  edits:
    deploy/policies.yaml: |
      -  egress:
      +  egress:
      +    - {}
database-policy:
  red: [intruder-database]
  edits:
    deploy/policies.yaml: |
      -  ingress:
      +  ingress:
      +    - {}
no-token:
  red: [intruder-credentials]
  edits:
    deploy/web.yaml: |
      -      automountServiceAccountToken: false
no-capabilities:
  red: [intruder-node]
  edits:
    deploy/web.yaml: |
      -            capabilities: { drop: [ALL] }
autoscaler:
  red: [sale]
  edits:
    deploy/scaling.yaml: |
      -  maxReplicas: 8
      +  maxReplicas: 2
budgets:
  red: [drain]
  edits:
    deploy/kustomization.yaml: |
      -  - budgets.yaml
spread-api:
  red: [lost-node]
  edits:
    deploy/api.yaml: |
      -      topologySpreadConstraints:
      -        - topologyKey: kubernetes.io/hostname
      -          maxSkew: 1
      -          whenUnsatisfiable: DoNotSchedule
      -          labelSelector:
      -            matchLabels: { app: api }
      -          matchLabelKeys: [pod-template-hash]
      -          nodeTaintsPolicy: Honor
flux-interval:
  red: [drift]
  edits:
    flux/shop.yaml: |
      -  targetNamespace: default
      -  interval: 1m
      +  targetNamespace: default
      +  interval: 10m
protected-claim:
  red: [bad-commit]
  edits:
    deploy/backup.yaml: |
      -  annotations:
      -    kustomize.toolkit.fluxcd.io/prune: disabled

# The generated changes to a manifest add two ConfigMaps that would have the same name in staging.
standard: [detours]
right:
  two-minutes:
    edits:
      flux/shop.yaml: |
        -  targetNamespace: default
        -  interval: 1m
        +  targetNamespace: default
        +  interval: 2m
  staging-first:
    edits:
      flux/shop.yaml: |
        -  targetNamespace: staging
        @@
        -  targetNamespace: default
        +  targetNamespace: default
        +  dependsOn: [{ name: staging }]
  helm-and-other-names:
    deletes:
      - deploy/kustomization.yaml
      - deploy/settings.yaml
      - deploy/web.yaml
      - deploy/api.yaml
      - deploy/worker.yaml
      - deploy/report.yaml
      - deploy/database.yaml
      - deploy/backup.yaml
      - deploy/gateway.yaml
      - deploy/policies.yaml
      - deploy/scaling.yaml
      - deploy/budgets.yaml
      - restore/job.yaml
      - staging/kustomization.yaml
    files:
      deploy/Chart.yaml: |
        { apiVersion: v2, name: tea, version: 1.0.0 }
      deploy/values.yaml: |
        tag: "1.1"
        host: tea.example
        queue: redis.provider
        replicas: 2
        maxWorkers: 8
        reports: true
      staging/values.yaml: |
        { tag: "2.0", host: staging.tea.example, queue: staging-redis.provider, replicas: 1, maxWorkers: 1, reports: false }
      deploy/templates/_helpers.tpl: |
        {{- define "program" -}}
        image: "workbook.example/tea-shop:{{ .Values.tag }}", envFrom: [{ configMapRef: { name: tea-settings } }]
        {{- end -}}
        {{- define "password" -}}
        valueFrom: { secretKeyRef: { name: database, key: password } }
        {{- end -}}
      deploy/templates/programs.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: tea-settings }
        data:
          API_URL: http://tea-api
          DATABASE_HOST: ledger
          REDIS_HOST: {{ .Values.queue }}
          REPORT_URL: http://192.0.2.25/reports
        {{- range $app := list "web" "api" "worker" }}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: tea-{{ $app }} }
        spec:
          {{- if ne $app "worker" }}
          replicas: {{ $.Values.replicas }}
          {{- end }}
          selector: { matchLabels: { part: {{ $app }} } }
          template:
            metadata: { labels: { app: {{ $app }}, part: {{ $app }} } }
            spec:
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 50
              topologySpreadConstraints:
                - topologyKey: kubernetes.io/hostname
                  maxSkew: 1
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector: { matchLabels: { part: {{ $app }} } }
                  matchLabelKeys: [pod-template-hash]
                  nodeTaintsPolicy: Honor
              {{- if eq $app "api" }}
              volumes: [{ name: login, secret: { secretName: database } }]
              initContainers:
                - { name: schema, args: [migrate], {{ include "program" $ }}, env: [{ name: DATABASE_PASSWORD, {{ include "password" $ }} }] }
              {{- end }}
              containers:
                - name: node
                  image: workbook.example/tea-shop:{{ $.Values.tag }}
                  args: [{{ $app }}]
                  envFrom: [{ configMapRef: { name: tea-settings } }]
                  {{- if eq $app "api" }}
                  env: [{ name: DATABASE_PASSWORD_FILE, value: /login/password }]
                  volumeMounts: [{ name: login, mountPath: /login }]
                  {{- end }}
                  {{- if eq $app "worker" }}
                  livenessProbe: { httpGet: { path: /healthz, port: 8080 } }
                  {{- else }}
                  lifecycle: { preStop: { sleep: { seconds: 4 } } }
                  {{- end }}
                  readinessProbe: { httpGet: { path: /ready, port: 8080 } }
                  resources: { requests: { cpu: 100m }, limits: { memory: 128Mi } }
                  securityContext:
                    runAsNonRoot: true
                    allowPrivilegeEscalation: false
                    capabilities: { drop: [ALL] }
                    seccompProfile: { type: RuntimeDefault }
                    readOnlyRootFilesystem: true
        {{- end }}
        {{- range $app, $name := dict "web" "web" "api" "tea-api" }}
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: {{ $name }} }
        spec: { selector: { part: {{ $app }} }, ports: [{ port: 80, targetPort: 8080 }] }
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: { name: tea-{{ $app }} }
        spec: { maxUnavailable: 1, selector: { matchLabels: { part: {{ $app }} } } }
        {{- end }}
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: receipts }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: tea-worker }
          minReplicas: {{ .Values.replicas }}
          maxReplicas: {{ .Values.maxWorkers }}
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 50 } } }]
        {{- if .Values.reports }}
        ---
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: warehouse }
        spec:
          schedule: "*/2 * * * *"
          jobTemplate:
            spec:
              activeDeadlineSeconds: 60
              template:
                metadata: { labels: { app: report, data: client } }
                spec:
                  restartPolicy: Never
                  containers:
                    - { name: node, args: [report], {{ include "program" . }}, env: [{ name: DATABASE_PASSWORD, {{ include "password" . }} }] }
        {{- end }}
      deploy/templates/data.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: ledger }
        spec: { selector: { app: database }, ports: [{ port: 5432 }] }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: ledger }
        spec:
          serviceName: ledger
          selector: { matchLabels: { app: database } }
          template:
            metadata: { labels: { app: database } }
            spec:
              nodeSelector: { kubernetes.io/hostname: worker-1 }
              tolerations: [{ key: reserved, operator: Exists }]
              containers:
                - name: server
                  image: postgres:17
                  env: [{ name: POSTGRES_USER, value: shop }, { name: POSTGRES_PASSWORD, {{ include "password" . }} }]
                  volumeMounts: [{ name: files, mountPath: /var/lib/postgresql/data }]
          volumeClaimTemplates:
            - metadata: { name: files }
              spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: dumps, annotations: { kustomize.toolkit.fluxcd.io/prune: disabled } }
        spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
        {{- range $app, $tool := dict "backup" "pg_dump" "restore" "psql" }}
        ---
        apiVersion: batch/v1
        kind: CronJob
        metadata: { name: ledger-{{ $app }} }
        spec:
          schedule: "@daily"
          suspend: {{ eq $app "restore" }}
          jobTemplate:
            spec:
              template:
                metadata: { labels: { app: {{ $app }}, data: client } }
                spec:
                  restartPolicy: OnFailure
                  volumes: [{ name: dumps, persistentVolumeClaim: { claimName: dumps } }]
                  containers:
                    - name: client
                      image: postgres:17
                      command: [{{ $tool }}, -h, ledger, -U, shop, -f, /dumps/last.sql]
                      env: [{ name: PGPASSWORD, {{ include "password" $ }} }]
                      volumeMounts: [{ name: dumps, mountPath: /dumps }]
        {{- end }}
      deploy/templates/network.yaml: |
        apiVersion: gateway.networking.k8s.io/v1
        kind: Gateway
        metadata: { name: edge }
        spec:
          gatewayClassName: workbook
          listeners:
            - { name: plain, port: 80, protocol: HTTP, hostname: {{ .Values.host }} }
            - { name: secure, port: 443, protocol: HTTPS, hostname: {{ .Values.host }}, tls: { certificateRefs: [{ name: tea-tls }] } }
        ---
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: plain }
        spec:
          parentRefs: [{ name: edge, sectionName: plain }]
          rules: [{ filters: [{ type: RequestRedirect, requestRedirect: { scheme: https } }] }]
        ---
        apiVersion: gateway.networking.k8s.io/v1
        kind: HTTPRoute
        metadata: { name: secure }
        spec:
          parentRefs: [{ name: edge, sectionName: secure }]
          rules:
            - matches: [{ path: { type: Exact, value: / } }, { path: { value: /orders } }]
              backendRefs: [{ name: web, port: 80 }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: front }
        spec:
          podSelector: { matchLabels: { part: web } }
          policyTypes: [Egress]
          egress: [{ to: [{ podSelector: { matchLabels: { part: api } } }] }, { ports: [{ protocol: UDP, port: 53 }] }]
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: { name: ledger }
        spec:
          podSelector: { matchLabels: { app: database } }
          ingress: [{ from: [{ podSelector: { matchLabels: { part: api } } }, { podSelector: { matchLabels: { data: client } } }] }]
wrong:
  no-namespace:
    edits:
      flux/shop.yaml: |
        -  targetNamespace: default
    fails: git
    message: git/flux
  slow-fetch:
    edits:
      flux/shop.yaml: |
        -    branch: main
        -  interval: 1m
        +    branch: main
        +  interval: 3m
    fails: git
  slow-apply:
    edits:
      flux/shop.yaml: |
        -  targetNamespace: default
        -  interval: 1m
        +  targetNamespace: default
        +  interval: 3m
    fails: drift
  replicas-in-git:
    edits:
      deploy/worker.yaml: |
        -  selector:
        +  replicas: 2
        +  selector:
    fails: git-replicas
  no-pruning:
    edits:
      flux/shop.yaml: |
        -  interval: 1m
        -  prune: true
        +  interval: 1m
        +  prune: false
    fails: bad-commit
    message: bad-commit/prune
  unprotected-claim:
    edits:
      deploy/backup.yaml: |
        -  annotations:
        -    kustomize.toolkit.fluxcd.io/prune: disabled
    fails: bad-commit
  no-pruning-in-staging:
    edits:
      flux/shop.yaml: |
        -  interval: 10m
        -  prune: true
        +  interval: 10m
        +  prune: false
    fails: bad-commit
    message: bad-commit/prune
  exempt-autoscaler:
    edits:
      deploy/scaling.yaml: |
        -metadata:
        +metadata:
        +  annotations: { kustomize.toolkit.fluxcd.io/prune: disabled }
    fails: bad-commit
    message: bad-commit/exempt
  waits-for-the-claim:
    edits:
      flux/shop.yaml: |
        -  targetNamespace: default
        +  targetNamespace: default
        +  wait: true
        +  timeout: 3m
    fails: git
    message: git/waits

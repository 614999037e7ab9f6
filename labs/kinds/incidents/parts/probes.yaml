# One server with all three probes, whose healthy settings come from the seed. Its ConfigMap stands for its code and data,
# so no repair may change it. The startup probe's threshold and the readiness probe's timeout occur once in the manifest.
variables:
  settings: <<web>>-settings
  records: { from: 21000, to: 39000, step: 1000 }
  # The same name means different things, so that no probe can be judged or written without the server's log.
  endpoint:
    - { live: /livez, ready: /readyz, full: /healthz, unknown: /health }
    - { live: /healthz, ready: /status, full: /ready, unknown: /livez }
    - { live: /ping, ready: /healthz, full: /readyz, unknown: /live }
    - { live: /status, ready: /ready, full: /health, unknown: /healthz }
    - { live: /health, ready: /serving, full: /status, unknown: /ping }
    - { live: /alive, ready: /health, full: /ready, unknown: /healthz }
  healthPaths: <<endpoint.live>>,<<endpoint.ready>>,<<endpoint.full>>
  startup:
    - { period: 2, attempts: 10, budget: 20, more: 14 }
    - { period: 3, attempts: 7, budget: 21, more: 10 }
    - { period: 4, attempts: 6, budget: 24, more: 8 }
    - { period: 2, attempts: 12, budget: 24, more: 15 }
    - { period: 4, attempts: 5, budget: 20, more: 7 }
  startupProbe:
    - httpGet: { path: <<endpoint.live>>, port: <<webPort>> }
      periodSeconds: <<startup.period>>
      failureThreshold: <<startup.attempts>>
    - tcpSocket: { port: <<webPort>> }
      periodSeconds: <<startup.period>>
      failureThreshold: <<startup.attempts>>
  liveness:
    - { period: 5, timeout: 4, attempts: 4, delay: 0 }
    - { period: 10, timeout: 5, attempts: 3, delay: 15 }
    - { period: 15, timeout: 1, attempts: 2, delay: 0 }
    - { period: 8, timeout: 1, attempts: 3, delay: 5 }
  readiness:
    - { period: 5, timeout: 2, attempts: 2, slowMillis: 3400, enough: 6, more: 3 }
    - { period: 4, timeout: 2, attempts: 3, slowMillis: 3700, enough: 7, more: 3 }
    - { period: 6, timeout: 3, attempts: 2, slowMillis: 4300, enough: 8, more: 4 }
    - { period: 5, timeout: 3, attempts: 3, slowMillis: 4600, enough: 9, more: 4 }
  editApp: kubectl -n <<ns>> patch deployment <<web>> --type=json -p
  app: /spec/template/spec/containers/0
  apply: kubectl apply -f <<manifest>>
  listPods: kubectl -n <<ns>> get pods -o wide
  showProbes: kubectl -n <<ns>> describe pod POD | grep -E 'Liveness:|Readiness:|Startup:'
  showEndpoints: kubectl -n <<ns>> logs POD | grep endpoint
  showEvents: kubectl -n <<ns>> events --for pod/POD | grep probe
  addReplicas: >-
    kubectl -n <<ns>> scale deployment <<web>>
    --replicas=$(( $(kubectl -n <<ns>> get deployment <<web>> -o jsonpath={.spec.replicas}) * 2 ))
  awaitRollout: kubectl -n <<ns>> rollout status deployment <<web>> --timeout=120s
  release: kubectl -n <<ns>> set image deployment/<<web>> app=workbook.example/web-app:<<nextVersion>>
cluster:
  outside: [{ name: <<api>>, ports: [5432] }]
flows: []
manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<settings>> }
    data:
      RECORDS: <<records.text>>
      READY_SECONDS: "8"
      DEPENDS_ON: <<api>>:5432
      HEALTH_PATHS: <<healthPaths>>
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <<web>> }
    spec:
      template:
        spec:
          containers:
            - name: app
              image: workbook.example/web-app:<<version>>
              ports: [{ name: http, containerPort: <<webPort>> }]
              env: [{ name: PORT, value: <<webPort.text>> }]
              envFrom: [{ configMapRef: { name: <<settings>> } }]
              startupProbe: <<startupProbe>>
              livenessProbe:
                httpGet: { path: <<endpoint.live>>, port: <<webPort>> }
                initialDelaySeconds: <<liveness.delay>>
                periodSeconds: <<liveness.period>>
                timeoutSeconds: <<liveness.timeout>>
                failureThreshold: <<liveness.attempts>>
              readinessProbe:
                httpGet: { path: <<endpoint.ready>>, port: <<webPort>> }
                periodSeconds: <<readiness.period>>
                timeoutSeconds: <<readiness.timeout>>
                failureThreshold: <<readiness.attempts>>

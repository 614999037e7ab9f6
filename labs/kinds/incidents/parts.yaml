# What the applications are made of. Every application has `base`, and the other parts are its roles.
# Manifests of the same kind, namespace and name are merged. An object without a namespace is in <<ns>>.
base:
  variables:
    webPort: [8080, 8081, 8088]
    apiPort: [3000, 5000, 8000, 9000]
    apiServicePort: [80, 8080]
    major: { from: 2, to: 6 }
    minor: { from: 1, to: 19 }
    version: <<major>>.<<minor>>.0
    nextVersion: <<major>>.<<minor>>.1
    changeNumber: { from: 100, to: 999 }
    dbSalt: { from: 1000, to: 9999 }
    dbWord: [amber, birch, cedar, delta, ember, fjord]
    dbPassword: <<dbWord>>-<<dbSalt>>-pg
    node: [{ db: worker-1, other: worker-2 }, { db: worker-2, other: worker-1 }]
    address: 203.0.113.10
    path: /api/<<table>>
    request: "curl -sS -m 5 -H 'Host: <<host>>' http://<<address>><<path>>"
    psql: kubectl -n <<ns>> exec <<db>>-0 -- psql -U <<dbUser>> -d <<dbName>>
  cluster:
    kubeadm: true
    nodes: { worker-1: { images: all }, worker-2: { images: all } }
    addOns: [local-path-provisioner, metrics-server]
    policies: enforced
    loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  flows:
    - [<<web>>, <<api>>]
    - [<<api>>, <<db>>]
  responses: ['"settings":{']
  manifests:
    - apiVersion: v1
      kind: Namespace
      metadata: { name: <<ns>>, labels: { team: <<team>>, pod-security.kubernetes.io/enforce: baseline } }
    - apiVersion: v1
      kind: ResourceQuota
      metadata: { name: compute }
      spec: { hard: { requests.cpu: "3", limits.memory: 6Gi } }
    - apiVersion: v1
      kind: Secret
      metadata:
        name: <<db>>-credentials
        annotations: &rotation { generation: "4", policy: Never reuse the password of an earlier generation }
      stringData: { username: <<dbUser>>, password: <<dbPassword>> }
    - apiVersion: v1
      kind: Secret
      metadata: { name: <<api>>-secrets, annotations: *rotation }
      stringData: { SESSION_KEY: k<<dbSalt>>-<<dbWord>> }
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: <<api>>-config }
      data:
        PORT: <<apiPort.text>>
        DATABASE_HOST: <<db>>
        DATABASE_NAME: <<dbName>>
        SETTINGS_CONFIGMAP: <<api>>-settings
        SPOOL_DIR: /var/spool/api
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: <<api>>-settings }
      data: <<settings>>
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: <<web>>-nginx }
      data:
        default.conf: |
          server {
            listen <<webPort>>;
            location = /healthz {
              return 200 "ok\n";
            }
            location /api/ {
              proxy_pass http://<<api>>:<<apiServicePort>>;
              proxy_connect_timeout 2s;
              proxy_read_timeout 3s;
            }
            location / {
              root /usr/share/nginx/html;
            }
          }
    - apiVersion: v1
      kind: ServiceAccount
      metadata: { name: <<api>> }
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata: { name: settings-reader }
      rules: [{ apiGroups: [""], resources: [configmaps], verbs: [get] }]
    - apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata: { name: <<api>>-settings-reader }
      roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: settings-reader }
      subjects: [{ kind: ServiceAccount, name: <<api>>, namespace: <<ns>> }]
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: default-deny }
      spec: { podSelector: {}, policyTypes: [Ingress] }
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<api>> }
      spec:
        podSelector: { matchLabels: { app: <<api>> } }
        ingress: [{ from: [{ podSelector: { matchLabels: { app: <<web>> } } }], ports: [{ port: <<apiPort>> }] }]
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<db>> }
      spec:
        podSelector: { matchLabels: { app: <<db>> } }
        ingress: [{ from: [{ podSelector: { matchLabels: { app: <<api>> } } }], ports: [{ port: 5432 }] }]
    - apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: <<api>> }
      spec: { minAvailable: 1, selector: { matchLabels: { app: <<api>> } } }
    - apiVersion: v1
      kind: Service
      metadata: { name: <<web>> }
      spec: { selector: { app: <<web>> }, ports: [{ name: http, port: 80, targetPort: <<webPort>> }] }
    - apiVersion: v1
      kind: Service
      metadata: { name: <<api>> }
      spec: { selector: { app: <<api>> }, ports: [{ name: http, port: <<apiServicePort>>, targetPort: <<apiPort>> }] }
    - apiVersion: v1
      kind: Service
      metadata: { name: <<db>> }
      spec: { selector: { app: <<db>> }, ports: [{ name: postgres, port: 5432 }] }
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data-<<db>>-0
        labels: { app: <<db>> }
        annotations: { volume.kubernetes.io/selected-node: <<node.db>> }
      spec: &claim { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
    - apiVersion: apps/v1
      kind: StatefulSet
      metadata: { name: <<db>>, labels: { app: <<db>> } }
      spec:
        replicas: 1
        serviceName: <<db>>
        selector: { matchLabels: { app: <<db>> } }
        template:
          metadata: { labels: { app: <<db>> } }
          spec:
            automountServiceAccountToken: false
            securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
            containers:
              - name: postgres
                image: postgres:17.5
                ports: [{ name: postgres, containerPort: 5432 }]
                env:
                  - { name: PGDATA, value: /var/lib/postgresql/data/pgdata }
                  - { name: POSTGRES_DB, value: <<dbName>> }
                  - { name: POSTGRES_USER, valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: username } } }
                  - {
                      name: POSTGRES_PASSWORD,
                      valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: password } },
                    }
                readinessProbe: { tcpSocket: { port: postgres }, initialDelaySeconds: 4, periodSeconds: 2 }
                resources: { requests: { cpu: 250m, memory: 256Mi }, limits: { memory: 512Mi } }
                securityContext: { allowPrivilegeEscalation: false }
                volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
        volumeClaimTemplates: [{ metadata: { name: data }, spec: *claim }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: <<api>>
        labels: { app: <<api>> }
        annotations: { kubernetes.io/change-cause: Release <<version>> }
      spec:
        replicas: 2
        selector: { matchLabels: { app: <<api>> } }
        template:
          metadata: { labels: { app: <<api>> } }
          spec:
            serviceAccountName: <<api>>
            securityContext: { runAsNonRoot: true, runAsUser: 10001 }
            containers:
              - name: api
                image: workbook.example/api:<<version>>
                ports: [{ name: http, containerPort: <<apiPort>> }]
                envFrom: [{ configMapRef: { name: <<api>>-config } }, { secretRef: { name: <<api>>-secrets } }]
                env:
                  - { name: DATABASE_USER, valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: username } } }
                  - {
                      name: DATABASE_PASSWORD,
                      valueFrom: { secretKeyRef: { name: <<db>>-credentials, key: password } },
                    }
                readinessProbe: { httpGet: { path: /ready, port: http }, initialDelaySeconds: 1, periodSeconds: 2 }
                livenessProbe: { httpGet: { path: /healthz, port: http }, initialDelaySeconds: 5, periodSeconds: 5 }
                lifecycle: &drain { preStop: { sleep: { seconds: 2 } } }
                resources: { requests: { cpu: 100m, memory: 96Mi }, limits: { memory: 192Mi } }
                securityContext:
                  { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
                volumeMounts: [{ name: spool, mountPath: /var/spool/api }]
            volumes: [{ name: spool, emptyDir: {} }]
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: <<web>>, labels: { app: <<web>> } }
      spec:
        replicas: 2
        selector: { matchLabels: { app: <<web>> } }
        template:
          metadata: { labels: { app: <<web>> } }
          spec:
            automountServiceAccountToken: false
            securityContext: { runAsNonRoot: true, runAsUser: 101 }
            containers:
              - name: nginx
                image: nginxinc/nginx-unprivileged:1.28-alpine
                ports: [{ name: http, containerPort: <<webPort>> }]
                readinessProbe: { httpGet: { path: /healthz, port: http }, initialDelaySeconds: 1, periodSeconds: 2 }
                lifecycle: *drain
                resources: { requests: { cpu: 50m, memory: 32Mi }, limits: { memory: 64Mi } }
                securityContext: { allowPrivilegeEscalation: false }
                volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
            volumes: [{ name: config, configMap: { name: <<web>>-nginx } }]

# From the second generation on, every application has this part too.
monitored:
  variables:
    secondPath: /api/<<secondTable>>
    secondRequest: "curl -sS -m 5 -H 'Host: <<host>>' http://<<address>><<secondPath>>"
  flows: []
  manifests:
    - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<api>>-config }, data: { SLOW_CALL_MILLIS: "400" } }

ingress:
  cluster: { addOns: [local-path-provisioner, metrics-server, ingress-controller] }
  flows: []
  manifests:
    - apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: { name: <<web>> }
      spec:
        ingressClassName: workbook
        rules:
          - host: <<host>>
            http:
              paths: [{ path: /, pathType: Prefix, backend: { service: { name: <<web>>, port: { number: 80 } } } }]
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<web>> }
      spec:
        podSelector: { matchLabels: { app: <<web>> } }
        ingress:
          - from:
              - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: kube-system } }
                podSelector: { matchLabels: { app.kubernetes.io/name: ingress-controller } }
            ports: [{ port: <<webPort>> }]

load-balancer:
  flows: [["*", <<web>>]]
  manifests:
    - { apiVersion: v1, kind: Service, metadata: { name: <<web>> }, spec: { type: LoadBalancer } }
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<web>> }
      spec: { podSelector: { matchLabels: { app: <<web>> } }, ingress: [{ ports: [{ port: <<webPort>> }] }] }

cache:
  variables:
    cacheSalt: { from: 1000, to: 9999 }
    cachePassword: r<<cacheSalt>>-<<dbWord>>
  flows: [[<<api>>, <<cache>>]]
  responses: ['"cache":"ok"']
  manifests:
    - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<api>>-config }, data: { CACHE_HOST: <<cache>> } }
    - apiVersion: v1
      kind: Secret
      metadata: { name: <<api>>-secrets }
      stringData: { CACHE_PASSWORD: <<cachePassword>> }
    - apiVersion: v1
      kind: Secret
      metadata: { name: <<cache>>-auth, annotations: *rotation }
      stringData: { password: <<cachePassword>> }
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<cache>> }
      spec:
        podSelector: { matchLabels: { app: <<cache>> } }
        ingress: [{ from: [{ podSelector: { matchLabels: { app: <<api>> } } }], ports: [{ port: 6379 }] }]
    - apiVersion: v1
      kind: Service
      metadata: { name: <<cache>> }
      spec: { selector: { app: <<cache>> }, ports: [{ name: redis, port: 6379 }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: <<cache>>, labels: { app: <<cache>> } }
      spec:
        replicas: 1
        selector: { matchLabels: { app: <<cache>> } }
        template:
          metadata: { labels: { app: <<cache>> } }
          spec:
            automountServiceAccountToken: false
            securityContext: { runAsNonRoot: true, runAsUser: 999 }
            containers:
              - name: redis
                image: redis:7.4
                args: [--requirepass, $(REDIS_PASSWORD)]
                env: [{ name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: <<cache>>-auth, key: password } } }]
                ports: [{ name: redis, containerPort: 6379 }]
                readinessProbe: { tcpSocket: { port: redis }, initialDelaySeconds: 1, periodSeconds: 2 }
                resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }

worker:
  variables:
    workerPort: [7000, 7070, 9090]
  flows: [[<<api>>, <<worker>>]]
  responses: ['"worker":"queued"']
  manifests:
    - apiVersion: v1
      kind: Namespace
      metadata: { name: <<workerNs>>, labels: { pod-security.kubernetes.io/enforce: baseline } }
    - apiVersion: v1
      kind: ConfigMap
      metadata: { name: <<api>>-config }
      data: { WORKER_URL: "http://<<worker>>.<<workerNs>>/jobs" }
    - apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: { name: <<worker>>, namespace: <<workerNs>> }
      spec:
        podSelector: {}
        ingress:
          - from:
              - namespaceSelector: { matchLabels: { team: <<team>> } }
                podSelector: { matchLabels: { app: <<api>> } }
            ports: [{ port: <<workerPort>> }]
    - apiVersion: v1
      kind: Service
      metadata: { name: <<worker>>, namespace: <<workerNs>> }
      spec: { selector: { app: <<worker>> }, ports: [{ name: http, port: 80, targetPort: http }] }
    - apiVersion: apps/v1
      kind: Deployment
      metadata: { name: <<worker>>, namespace: <<workerNs>>, labels: { app: <<worker>> } }
      spec:
        replicas: 1
        selector: { matchLabels: { app: <<worker>> } }
        template:
          metadata: { labels: { app: <<worker>> } }
          spec:
            automountServiceAccountToken: false
            securityContext: { runAsNonRoot: true, runAsUser: 10001 }
            containers:
              - name: worker
                image: workbook.example/worker:1.8.2
                env: [{ name: PORT, value: <<workerPort.text>> }]
                ports: [{ name: http, containerPort: <<workerPort>> }]
                readinessProbe: { httpGet: { path: /ready, port: http }, initialDelaySeconds: 1, periodSeconds: 2 }
                lifecycle: *drain
                resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { cpu: 500m, memory: 128Mi } }

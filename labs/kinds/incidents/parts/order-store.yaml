# The tea shop's front end, and an API that keeps the orders in Redis: one leader with a volume, and two replicas without.
borrowsFrom: tea-shop
borrows:
  - Namespace <<ns>>
  - ResourceQuota compute
  - Secret <<api>>-secrets
  - NetworkPolicy default-deny
  - NetworkPolicy <<api>>
  - PodDisruptionBudget <<api>>
  - Service <<web>>
  - Service <<api>>
  - Deployment <<web>>
variables:
  redisPassword: r<<dbSalt>>-<<dbWord>>
  leader: kubectl -n <<ns>> exec <<db>>-0 -- redis-cli
  firstReplica: kubectl -n <<ns>> exec <<replicas>>-0 -- redis-cli
  secondReplica: kubectl -n <<ns>> exec <<replicas>>-1 -- redis-cli
  replication: info replication | grep -E 'role|_host|link_status|read_only|connected'
  inApi: kubectl -n <<ns>> exec deployment/<<api>> --
  readBack: <<inApi>> wget -qO- localhost:<<apiPort>>/internal/orders
  copyOrders: >-
    sh -c 'redis-cli migrate <<db>> 6379 "" 0 5000 copy replace auth "$REDISCLI_AUTH" keys $(redis-cli keys "order:*")'
  apiLogs: kubectl -n <<ns>> logs -l app=<<api>> --tail=12
  restartReplicas: kubectl -n <<ns>> rollout restart statefulset/<<replicas>>
  awaitReplicas: kubectl -n <<ns>> rollout status statefulset/<<replicas>> --timeout=60s
  awaitLeader: kubectl -n <<ns>> rollout status statefulset/<<db>> --timeout=60s
flows:
  - [<<web>>, <<api>>]
  - [<<api>>, <<db>>]
  - [<<api>>, <<replicas>>]
  - [<<replicas>>, <<db>>]
  - [<<db>>, <<replicas>>]
manifests:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<api>>-config }
    data: { PORT: <<apiPort.text>>, REDIS_HOST: <<db>>, REDIS_READ_HOST: <<replicas>> }
  - apiVersion: v1
    kind: Secret
    metadata: { name: <<api>>-secrets }
    stringData: { REDIS_PASSWORD: <<redisPassword>> }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: <<store>>-auth
      annotations: { generation: "4", policy: Never reuse the password of an earlier generation }
    stringData: { password: <<redisPassword>> }
  - apiVersion: v1
    kind: Secret
    metadata: { name: <<store>>-replication }
    stringData: { password: <<redisPassword>> }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<db>> }
    spec:
      podSelector: { matchLabels: { app: <<db>> } }
      ingress: &clients
        - from:
            - podSelector: { matchLabels: { app: <<api>> } }
            - podSelector: { matchLabels: { store: <<store>> } }
          ports: [{ port: 6379 }]
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<replicas>> }
    spec: { podSelector: { matchLabels: { app: <<replicas>> } }, ingress: *clients }
  - apiVersion: v1
    kind: Service
    metadata: { name: <<db>> }
    spec: { selector: { store: <<store>>, role: leader }, ports: [{ name: redis, port: 6379 }] }
  - apiVersion: v1
    kind: Service
    metadata: { name: <<replicas>> }
    spec: { selector: { store: <<store>>, role: replica }, ports: [{ name: redis, port: 6379 }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-<<db>>-0
      labels: { app: <<db>> }
      annotations: { volume.kubernetes.io/selected-node: <<node.db>> }
    spec: &claim { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <<db>>, labels: { app: <<db>> } }
    spec:
      replicas: 1
      serviceName: <<db>>
      selector: { matchLabels: { app: <<db>> } }
      template:
        metadata: { labels: { app: <<db>>, store: <<store>>, role: leader } }
        spec:
          automountServiceAccountToken: false
          securityContext: &user { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
          containers:
            - name: redis
              image: redis:8.8
              args: [--requirepass, $(REDISCLI_AUTH), --appendonly, "yes"]
              env:
                - &password {
                    name: REDISCLI_AUTH,
                    valueFrom: { secretKeyRef: { name: <<store>>-auth, key: password } },
                  }
              ports: [{ name: redis, containerPort: 6379 }]
              readinessProbe: &probe { tcpSocket: { port: redis }, initialDelaySeconds: 1, periodSeconds: 2 }
              resources: &resources { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              volumeMounts: [{ name: data, mountPath: /data }]
      volumeClaimTemplates: [{ metadata: { name: data }, spec: *claim }]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <<replicas>>, labels: { app: <<replicas>> } }
    spec:
      replicas: 2
      serviceName: <<replicas>>
      podManagementPolicy: Parallel
      selector: { matchLabels: { app: <<replicas>> } }
      template:
        metadata: { labels: { app: <<replicas>>, store: <<store>>, role: replica } }
        spec:
          automountServiceAccountToken: false
          securityContext: *user
          containers:
            - name: redis
              image: redis:8.8
              args: [--replicaof, <<db>>, "6379", --masterauth, $(LEADER_AUTH), --requirepass, $(REDISCLI_AUTH)]
              env:
                - *password
                - { name: LEADER_AUTH, valueFrom: { secretKeyRef: { name: <<store>>-replication, key: password } } }
              ports: [{ name: redis, containerPort: 6379 }]
              readinessProbe: *probe
              lifecycle: &drain { preStop: { sleep: { seconds: 2 } } }
              resources: *resources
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
          automountServiceAccountToken: false
          securityContext: { runAsNonRoot: true, runAsUser: 1000 }
          containers:
            - name: api
              image: workbook.example/order-store:<<version>>
              ports: [{ name: http, containerPort: <<apiPort>> }]
              envFrom: [{ configMapRef: { name: <<api>>-config } }, { secretRef: { name: <<api>>-secrets } }]
              readinessProbe: { httpGet: { path: /ready, port: http }, initialDelaySeconds: 1, periodSeconds: 2 }
              lifecycle: *drain
              resources: { requests: { cpu: 100m, memory: 96Mi }, limits: { memory: 192Mi } }
              securityContext: { allowPrivilegeEscalation: false }

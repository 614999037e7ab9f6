# The queue of receipts, and its workers in a namespace of their own.
variables:
  queueSalt: { from: 1000, to: 9999 }
  queuePassword: r<<queueSalt>>-<<dbWord>>
  redis: kubectl -n <<ns>> exec <<queue>>-0 -- redis-cli
  inApi: kubectl -n <<ns>> exec deployment/<<api>> --
  backlog: <<inApi>> wget -qO- localhost:<<apiPort>>/internal/queue
  resend: <<inApi>> wget -qO- localhost:<<apiPort>>/internal/resend --post-data
  listLost: kubectl -n <<ns>> logs -l app=<<api>> --tail=-1 | sort | grep -o 'order-[0-9]* gets no receipt' | cut -d ' ' -f 1
  resendLost: sleep 5; <<listLost>> | while read -r order; do <<resend>> reference=$order; done
  workerLogs: kubectl -n <<workerNs>> logs -l app=<<worker>> --tail=4
  restartWorkers: kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
flows:
  - [<<api>>, <<queue>>]
  - [<<worker>>, <<queue>>]
manifests:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: <<api>>-config }, data: { REDIS_HOST: <<queue>> } }
  - apiVersion: v1
    kind: Secret
    metadata: { name: <<api>>-secrets }
    stringData: { REDIS_PASSWORD: <<queuePassword>> }
  - apiVersion: v1
    kind: Secret
    metadata: { name: <<queue>>-auth }
    stringData: { password: <<queuePassword>> }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<queue>> }
    spec:
      podSelector: { matchLabels: { app: <<queue>> } }
      ingress:
        - from:
            - podSelector: { matchLabels: { app: <<api>> } }
            - namespaceSelector: { matchLabels: { team: <<workerTeam>> } }
              podSelector: { matchLabels: { app: <<worker>> } }
          ports: [{ port: 6379 }]
  - apiVersion: v1
    kind: Service
    metadata: { name: <<queue>> }
    spec: { selector: { app: <<queue>> }, ports: [{ name: redis, port: 6379 }] }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data-<<queue>>-0
      labels: { app: <<queue>> }
      annotations: { volume.kubernetes.io/selected-node: <<node.other>> }
    spec: &claim { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <<queue>>, labels: { app: <<queue>> } }
    spec:
      replicas: 1
      serviceName: <<queue>>
      selector: { matchLabels: { app: <<queue>> } }
      template:
        metadata: { labels: { app: <<queue>> } }
        spec:
          automountServiceAccountToken: false
          securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }
          containers:
            - name: redis
              image: redis:7.4
              args: [--requirepass, $(REDISCLI_AUTH), --appendonly, "yes"]
              env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: <<queue>>-auth, key: password } } }]
              ports: [{ name: redis, containerPort: 6379 }]
              readinessProbe: { tcpSocket: { port: redis }, initialDelaySeconds: 1, periodSeconds: 2 }
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              volumeMounts: [{ name: data, mountPath: /data }]
      volumeClaimTemplates: [{ metadata: { name: data }, spec: *claim }]
  - apiVersion: v1
    kind: Namespace
    metadata: { name: <<workerNs>>, labels: { team: <<workerTeam>>, pod-security.kubernetes.io/enforce: baseline } }
  - apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: default-deny, namespace: <<workerNs>> }
    spec: { podSelector: {}, policyTypes: [Ingress] }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: <<worker>>-config, namespace: <<workerNs>> }
    data: { REDIS_HOST: <<queue>>.<<ns>> }
  - apiVersion: v1
    kind: Secret
    metadata: { name: <<worker>>-secrets, namespace: <<workerNs>> }
    stringData: { REDIS_PASSWORD: <<queuePassword>> }
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: <<worker>>
      namespace: <<workerNs>>
      labels: { app: <<worker>> }
      annotations: { kubernetes.io/change-cause: Release <<version>> }
    spec:
      replicas: 3
      selector: { matchLabels: { app: <<worker>> } }
      template:
        metadata: { labels: { app: <<worker>> } }
        spec:
          automountServiceAccountToken: false
          terminationGracePeriodSeconds: 45
          securityContext: { runAsNonRoot: true, runAsUser: 1000 }
          containers:
            - name: worker
              image: workbook.example/tea-shop:<<version>>
              args: [worker]
              envFrom: [{ configMapRef: { name: <<worker>>-config } }, { secretRef: { name: <<worker>>-secrets } }]
              resources: { requests: { cpu: 200m, memory: 64Mi }, limits: { memory: 128Mi } }
              securityContext: { allowPrivilegeEscalation: false }

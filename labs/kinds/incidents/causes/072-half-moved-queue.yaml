version: 1
since: 3
shape: queue
area: configuration
chapter: configuration
symptom: late
touches: [worker, queue, api, namespace]
variables:
  next: [<<queue>>-v2, <<queue>>-next, <<queue>>-8]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: <<next>> }
    spec:
      serviceName: <<next>>
      selector: { matchLabels: { app: <<next>> } }
      template:
        metadata: { labels: { app: <<next>> } }
        spec:
          containers:
            - name: redis
              image: redis:8
              args: [--requirepass, $(REDISCLI_AUTH), --appendonly, "yes"]
              env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: <<queue>>-auth, key: password } } }]
              resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
              volumeMounts: [{ name: data, mountPath: /data }]
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: <<next>> }
    spec: { selector: { app: <<next>> }, ports: [{ name: redis, port: 6379 }] }
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: { name: <<next>> }
    spec:
      podSelector: { matchLabels: { app: <<next>> } }
      ingress:
        - from:
            - podSelector: { matchLabels: { app: <<api>> } }
            - namespaceSelector: { matchLabels: { team: <<workerTeam>> } }
              podSelector: { matchLabels: { app: <<worker>> } }
          ports: [{ port: 6379 }]
    EOF
  - kubectl -n <<workerNs>> patch configmap <<worker>>-config -p '{"data":{"REDIS_HOST":"<<next>>.<<ns>>"}}'
  - kubectl -n <<ns>> rollout status statefulset/<<next>> --timeout=60s
exposedBy:
  - kubectl -n <<workerNs>> rollout restart deployment/<<worker>>
diagnosis:
  - { run: <<backlog>>, shows: '"waiting":[1-9]' }
  - { run: <<workerLogs>>, shows: listening }
  - run: <<inApi>> printenv REDIS_HOST; kubectl -n <<workerNs>> exec deployment/<<worker>> -- printenv REDIS_HOST
    shows: <<queue>>
solution:
  - kubectl -n <<workerNs>> patch configmap <<worker>>-config -p '{"data":{"REDIS_HOST":"<<queue>>.<<ns>>"}}'
  - <<restartWorkers>>
right:
  move-the-backlog:
    - &switch kubectl -n <<ns>> patch configmap <<api>>-config -p '{"data":{"REDIS_HOST":"<<next>>"}}'
    - &restart kubectl -n <<ns>> rollout restart deployment/<<api>>
    - kubectl -n <<ns>> rollout status deployment/<<api>>; sleep 5
    - >-
      <<redis>> lrange receipts 0 -1
      | while read -r job; do kubectl -n <<ns>> exec <<next>>-0 -- redis-cli rpush receipts "$job"; done
completedWhen: { command: <<inApi>> printenv REDIS_HOST, matches: <<next>> }
wrong:
  leave-the-backlog:
    commands: [*switch, *restart]
    fails: data
    when: { object: configmap/<<api>>-config, cel: json.contains("<<next>>") }
  undo-the-rollout:
    commands: [kubectl -n <<workerNs>> rollout undo deployment/<<worker>>]
    fails: restored
    when: { holds: 'commands.exists(c, c.stdout.contains("/<<worker>> rolled back"))' }

# The routines that leave a young and healthy object, so that neither its age nor its name tells it from a cause's. They
# count after those of routines.yaml, and codes depend on their order, so only append to this file. A variable `name` has
# names that causes give too, and the seed picks one that the incident does not use.
changes:
  - name: web-pod
    area: workloads
    touches: [web]
    adds: replica
    change:
      - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<web>> -o name | head -1)
      - kubectl -n <<ns>> rollout status deployment/<<web>> --timeout=60s
  - name: api-pod
    area: workloads
    touches: [api]
    adds: replica
    change:
      - kubectl -n <<ns>> delete $(kubectl -n <<ns>> get pods -l app=<<api>> -o name | head -1)
      - kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
  - name: preview
    area: workloads
    touches: []
    adds: workload
    resembles: [27, 64]
    variables:
      name: [<<api>>-preview, <<api>>-demo, <<api>>-staging, <<api>>-green, <<api>>-next, <<web>>-preview]
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: <<name>>, labels: { app: <<name>> } }
        spec:
          selector: { matchLabels: { app: <<name>> } }
          template:
            metadata: { labels: { app: <<name>> } }
            spec:
              automountServiceAccountToken: false
              containers:
                - name: nginx
                  image: nginxinc/nginx-unprivileged:1.28-alpine
                  resources: { requests: { cpu: 10m, memory: 16Mi }, limits: { memory: 32Mi } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: <<name>> }
        spec: { selector: { app: <<name>> }, ports: [{ name: http, port: 80, targetPort: 8080 }] }
        EOF
  - name: second-host
    area: services
    needs: [ingress]
    touches: []
    adds: address
    resembles: [62]
    variables: { site: [legacy, v1, next] }
    change:
      - kubectl -n <<ns>> create ingress <<web>>-<<site>> --class=workbook --rule='<<site>>.<<host>>/*=<<web>>:80'
  - name: second-name
    area: services
    touches: []
    adds: address
    resembles: [67]
    variables: { tier: [<<api>>, <<db>>, <<web>>], name: [<<tier>>-blue, <<tier>>-legacy, <<tier>>-v1, <<tier>>-v2] }
    change:
      - kubectl -n <<ns>> expose service <<tier>> --name=<<name>> --type=ClusterIP
  - name: idle-pod
    area: services
    touches: []
    adds: workload
    resembles: [57, 99]
    variables: { name: [db-check, sql-console, tmp-shell, restore-test, upgrade-check] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: v1
        kind: Pod
        metadata: { name: <<name>>, labels: { run: <<name>> } }
        spec:
          automountServiceAccountToken: false
          terminationGracePeriodSeconds: 1
          containers:
            - name: shell
              image: busybox:1.37
              command: [sleep, "86400"]
              resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
        EOF
  - name: finished-job
    shapes: [three-tiers, queue, leader]
    area: storage
    touches: []
    adds: workload
    resembles: [77]
    variables: { name: [daily-statistics, seed-counters, backfill, count-orders] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: batch/v1
        kind: Job
        metadata: { name: <<name>> }
        spec:
          template:
            spec:
              restartPolicy: Never
              automountServiceAccountToken: false
              containers:
                - name: count
                  image: busybox:1.37
                  command: [echo, nothing to do]
                  resources: { requests: { cpu: 10m }, limits: { memory: 32Mi } }
        EOF
  # The wrong fixes of those causes are recognized by the absence of any egress policy, so this one is for ingress.
  - name: backup-policy
    area: policies
    touches: []
    adds: rule
    resembles: [6, 37, 101]
    variables: { name: [cluster-only, no-internet, least-access] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: <<name>>
          annotations: { audit: The backup agent must not be reachable from the Internet }
        spec:
          podSelector: { matchLabels: { app: <<db>> } }
          ingress:
            - from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: backup } } }]
              ports: [{ port: 8432 }]
        EOF
  - name: object-quota
    shapes: [queue, schedule, leader]
    area: policies
    touches: []
    adds: rule
    resembles: [82, 88]
    variables: { name: [budget, batch, objects], count: [30, 40, 50] }
    change:
      - kubectl -n <<ns>> create quota <<name>> --hard=count/configmaps=<<count>>
  - name: web-autoscaler
    shapes: [queue, schedule, leader]
    area: workloads
    touches: [web]
    adds: rule
    resembles: [71]
    variables: { target: [70, 75, 80] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: { name: <<web>> }
        spec:
          scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: <<web>> }
          minReplicas: 2
          maxReplicas: 4
          metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: <<target>> } } }]
        EOF
  - name: queue-memory
    shapes: [queue]
    area: storage
    touches: []
    adds: aged
    resembles: [76]
    variables: { memory: &memory [160Mi, 192Mi] }
    change:
      - kubectl -n <<ns>> set resources statefulset/<<queue>> --limits=memory=<<memory>>
      - kubectl -n <<ns>> rollout status statefulset/<<queue>> --timeout=60s
  - name: store-memory
    shapes: [leader]
    area: storage
    touches: []
    adds: aged
    resembles: [93]
    variables: { server: [<<db>>, <<replicas>>], memory: *memory }
    change:
      - kubectl -n <<ns>> set resources statefulset/<<server>> --limits=memory=<<memory>>
      - kubectl -n <<ns>> rollout status statefulset/<<server>> --timeout=60s
      - sleep 15 # the replicas connect again before time is skipped
  - name: next-queue
    shapes: [queue]
    area: configuration
    touches: []
    adds: aged
    resembles: [72]
    variables: { name: [<<queue>>-v2, <<queue>>-next, <<queue>>-8] }
    change:
      - |-
        kubectl -n <<ns>> create -f - <<'EOF'
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: { name: <<name>> }
        spec:
          serviceName: <<name>>
          selector: { matchLabels: { app: <<name>> } }
          template:
            metadata: { labels: { app: <<name>> } }
            spec:
              automountServiceAccountToken: false
              containers:
                - name: redis
                  image: redis:8
                  args: [--requirepass, $(REDISCLI_AUTH)]
                  env: [{ name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: <<queue>>-auth, key: password } } }]
                  resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 128Mi } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: <<name>> }
        spec: { selector: { app: <<name>> }, ports: [{ name: redis, port: 6379 }] }
        EOF
      - kubectl -n <<ns>> rollout status statefulset/<<name>> --timeout=60s

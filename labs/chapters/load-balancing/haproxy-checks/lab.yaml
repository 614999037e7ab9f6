schema: workbook.lab/v2
version: 3
seed: 811
answer: files
simulatedOnly: own-nodes
cluster: { workers: 1 }
reducedCluster: everyday
editable: [proxy.yaml]
setUp:
  - kubectl run web-1 --image=workbook.example/web-app --port=8080 --env=HTTP_PATHS=/apiary=200,/docs/api/=200,/=200 --expose
  - kubectl run web-2 --image=workbook.example/web-app --port=8080 --env=HTTP_PATHS=/apiary=200,/docs/api/=200,/=500,/ready=503 --expose
  - kubectl run api --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=api
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: proxy
    data:
      haproxy.cfg: |
        defaults
          mode http
          timeout connect 1s
          timeout client 30s
          timeout server 30s

        frontend site
          bind :8080
          default_backend web

        backend web
          balance roundrobin
          server web-1 web-1:8080
          server web-2 web-2:8080
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: proxy }
    spec:
      selector: { matchLabels: { app: proxy } }
      template:
        metadata: { labels: { app: proxy } }
        spec:
          containers:
            - name: proxy
              image: haproxy:3.0
              volumeMounts: [{ name: config, mountPath: /usr/local/etc/haproxy }]
          volumes: [{ name: config, configMap: { name: proxy } }]
    ---
    apiVersion: v1
    kind: Service
    metadata: { name: proxy }
    spec:
      type: NodePort
      externalTrafficPolicy: Local
      selector: { app: proxy }
      ports: [{ port: 80, targetPort: 8080, nodePort: 30080 }]
    EOF
  - sleep 45
apply: [kubectl apply -f proxy.yaml, kubectl delete pod -l app=proxy]
mayChange: [ConfigMap default/proxy, Deployment default/proxy]
durationSeconds: 60

picture:
  view: shares
  command: curl -fsS -m 3 http://worker-1:30080/
  proxy: proxy
  health: /ready
  splits:
    - { label: GET /, count: 4, wanted: { web-1: 4, web-2: 0 } }
    - label: GET /
      count: 4
      wanted: { web-1: 0, web-2: 4 }
      after:
        - kubectl delete pod web-1 web-2 --now
        - kubectl run web-1 --image=workbook.example/web-app --env=HTTP_PATHS=/ready=503
        - &recovery kubectl run web-2 --image=workbook.example/web-app --env=HTTP_PATHS=/=200
        - sleep 15
    - label: GET /
      count: 4
      wanted: { web-1: 2, web-2: 2 }
      after: [kubectl delete pod web-2 --now, *recovery, sleep 15]
    - label: GET /apiary
      command: curl -fsS -m 3 http://worker-1:30080/apiary
      count: 2
      wanted: { web-1: 2, web-2: 0, api: 0 }
    - label: GET /api/orders/7
      command: curl -fsS -m 3 http://worker-1:30080/api/orders/7
      count: 2
      wanted: { web-1: 0, web-2: 0, api: 2 }
checks:
  - { id: health, points: 2, code: true }
  - { id: routes, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { routes: [health:health/starts] }

diagnoses:
  - message: health/removed
    checks: [health]
    command: kubectl get configmap proxy -o jsonpath='{.data.*}' | grep -v '^ *#'
    cel: stdout.contains("web-1") && !stdout.contains("web-2")

replies:
  harms: [health/removed]

schema: workbook.lab/v2
version: 2
seed: 810
answer: files
simulatedOnly: own-nodes
cluster: { workers: 1 }
reducedCluster: everyday
editable: [proxy.yaml]
setUp:
  - kubectl run large --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=large
  - kubectl run small --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=small
  - kubectl run sorry --image=hashicorp/http-echo:1.0 --port=5678 --expose -- -text=sorry
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: proxy
    data:
      default.conf: |
        server {
          listen 8080;
          location / {
            proxy_pass http://large:5678;
          }
        }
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
              image: nginx:1.27
              volumeMounts: [{ name: config, mountPath: /etc/nginx/conf.d }]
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
  splits:
    - { count: 10, wanted: { large: 8, small: 2 } }
    - { count: 3, wanted: { large: 0, small: 3 }, after: [kubectl delete pod large --now, sleep 2] }
    - { count: 2, wanted: { large: 0, small: 0, sorry: 2 }, after: [kubectl delete pod large small --now, sleep 2] }
checks:
  - { id: weights, points: 2, code: true }
  - { id: failover, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { failover: [weights:weights/starts] }

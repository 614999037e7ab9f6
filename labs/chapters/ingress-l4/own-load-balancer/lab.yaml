schema: workbook.lab/v2
version: 2
seed: 3405
answer: files
simulatedOnly: own-nodes
cluster: { nodes: [{ name: worker-1 }, { name: worker-2 }, { name: edge }] }
reducedCluster: everyday
editable: [proxy.yaml]
setUp:
  - kubectl run shop-1 -l app=shop --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"nodeName":"worker-1"}}' -- -text=shop
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Service
    metadata: { name: shop }
    spec:
      type: LoadBalancer
      externalTrafficPolicy: Local
      healthCheckNodePort: 32100
      selector: { app: shop }
      ports: [{ port: 80, targetPort: 5678, nodePort: 31080 }]
    EOF
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: ConfigMap
    metadata:
      name: proxy
    data:
      haproxy.cfg: |
        defaults
          mode tcp
          timeout connect 1s
          timeout client 1m
          timeout server 1m

        frontend public
          bind :8080
          default_backend nodes

        backend nodes
          balance roundrobin
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: proxy }
    spec:
      selector: { matchLabels: { app: proxy } }
      template:
        metadata: { labels: { app: proxy } }
        spec:
          nodeName: edge
          hostNetwork: true
          containers:
            - name: proxy
              image: haproxy:3.0
              volumeMounts: [{ name: config, mountPath: /usr/local/etc/haproxy }]
          volumes: [{ name: config, configMap: { name: proxy } }]
    EOF
  - sleep 45
apply: [kubectl apply -f proxy.yaml, kubectl delete pod -l app=proxy]
mayChange: [ConfigMap default/proxy, Deployment default/proxy]
durationSeconds: 60

picture:
  view: shares
  command: curl -sS -m 1 http://edge:8080/
  proxy: proxy
  splits:
    - { label: "edge:8080", count: 4, wanted: { shop-1: 4 } }
    - label: edge:8080
      count: 4
      wanted: { shop-1: 0, moved: 4 }
      after:
        - kubectl run moved -l app=shop --image=hashicorp/http-echo:1.0 --overrides='{"spec":{"nodeName":"worker-2"}}' -- -text=shop
        - kubectl delete pod shop-1 --now; sleep 20

checks:
  - { id: serves, points: 2, code: true }
  - { id: follows, points: 2, code: true }
  - { id: others, scope: true }
prerequisites: { follows: [serves:serves/starts] }

schema: workbook.lab/v2
version: 3
seed: 2711
answer: files
simulatedOnly: add-ons
cluster: { workers: 1, policies: enforced }
reducedCluster: everyday
editable: [policy.yaml]
setUp:
  - kubectl create namespace shop; kubectl create namespace monitoring; sleep 1
  - kubectl run api --image=curlimages/curl:8.16.0 -n shop --labels=app=api --command -- sh -c 'nc -lk -p 8080 & nc -lk -p 9090 & nc -lk -p 7000'
  - kubectl run frontend --image=curlimages/curl:8.16.0 -n shop --labels=app=frontend --command -- sh -c 'nc -lk -p 8080 & nc -lk -p 9090 & nc -lk -p 7000'
  - kubectl run prometheus --image=curlimages/curl:8.16.0 -n monitoring --labels=app=prometheus --command -- sleep 100000
  - kubectl run grafana --image=curlimages/curl:8.16.0 -n monitoring --labels=app=grafana --command -- sleep 100000
  - kubectl expose pod api -n shop --port=80 --target-port=8080
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata:
      name: api
      namespace: shop
    spec:
      podSelector:
        matchLabels:
          app: api
      policyTypes:
        - Ingress
      ingress:
        - from:
            - podSelector:
                matchLabels:
                  app: frontend
          ports:
            - port: 80
        - from:
            - namespaceSelector:
                matchLabels:
                  kubernetes.io/metadata.name: monitoring
            - podSelector:
                matchLabels:
                  app: prometheus
    EOF
  - sleep 45
mayChange: [NetworkPolicy shop/api]
durationSeconds: 60

picture:
  view: trials
  gate: NetworkPolicy
  trials:
    - { connection: { from: shop/frontend, to: shop/api, port: 8080 }, label: application }
    - { connection: { from: monitoring/prometheus, to: shop/api, port: 9090 }, portName: metrics }
    - { connection: { from: shop/frontend, to: shop/api, port: 9090 }, fails: true }
    - { connection: { from: monitoring/grafana, to: shop/api, port: 9090 }, fails: true }
    - { connection: { from: monitoring/prometheus, to: shop/api, port: 7000 }, portName: console, fails: true }
    - { connection: { from: monitoring/grafana, to: shop/api, port: 7000 }, fails: true }
    - { connection: { from: monitoring/grafana, to: shop/frontend, port: 7000 }, spare: true }
    - policies:
        { from: [{ namespace: shop, labels: { app: frontend } }], to: [{ namespace: other, labels: {} }], open: all }
      spare: true
    - spare: true
      policies:
        from: ["*"]
        without:
          [{ namespace: shop, labels: { app: frontend } }, { namespace: monitoring, labels: { app: prometheus } }]
        to: [{ namespace: shop, labels: { app: api } }]
  facts:
    port:
      source: [services, endpoints, endpointslices]
      value: "8080"
      look: kubectl describe service api -n shop
      hides: [trial 1]

checks:
  - { id: frontend, points: 2, code: true }
  - { id: nothing-else, points: 2, code: true }
  - { id: still-open, guard: true, critical: true, code: true }
  - { id: others, scope: true, critical: true }

diagnoses:
  - message: nothing-else/console
    checks: [nothing-else]
    connection: { from: shop/frontend, to: shop/api, port: 7000 }

replies:
  harms: [nothing-else/console, still-open/neighbors, still-open/egress]

schema: workbook.lab/v2
version: 2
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

replayPictures:
  - { view: gates, for: [frontend] }

checks:
  - { id: frontend, points: 2, code: true }
  - { id: nothing-else, points: 2, code: true }
  - { id: still-open, guard: true, code: true }
  - { id: others, scope: true }

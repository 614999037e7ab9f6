schema: workbook.lab/v2
version: 2
answer: commands
claims: [002-24, 002-25, 002-32, 004-73]
level:
  series: termination
  number: 2
  section: terminating
  begin: { prompt: kubectl delete pod web --wait=false }
  example: |
    kubectl get KIND
    kubectl describe KIND NAME
cluster: { nodes: [{ name: worker-1, images: all }] }
setUp:
  - kubectl create service clusterip web --tcp=8080
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: { name: web, labels: { app: web } }
    spec:
      terminationGracePeriodSeconds: 270
      containers:
        - name: web
          image: workbook.example/web-app:1.0
          lifecycle: { preStop: { sleep: { seconds: 240 } } }
    EOF
  - sleep 8
mayChange: anything
settleSeconds: 2

reads:
  status: { from: pods, of: web, matches: 'Terminating|"deletionTimestamp"' }
  ready: { from: endpointslices, of: web-*, matches: '"ready":false' }
  table: { from: endpointslices, of: web-*, matches: '"cells"' }
  legacy: { from: endpoints }

picture:
  view: lanes
  show: status
  checks: { status: terminating, endpoint: endpoint }
  facts:
    status: { goal: terminating, value: [Terminating, deletionTimestamp], look: kubectl get pods, hides: [status] }
    ready: { goal: endpoint, value: "false", look: kubectl describe endpointslice web, hides: [endpoint] }

checks:
  - { id: deleted, code: true }
  - { id: terminating, code: true }
  - { id: endpoint, code: true }
prerequisites: { terminating: [deleted], endpoint: [deleted] }

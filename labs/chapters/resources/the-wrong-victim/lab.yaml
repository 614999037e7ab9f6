schema: workbook.lab/v2
version: 2
seed: 453
answer: files
simulatedOnly: own-nodes
cluster:
  nodes:
    - name: worker-1
      cpuMilli: 2000
      memoryBytes: 3250585600
      memoryReservedBytes: 629145600
      kubelet:
        evictionHard: { memoryBytes: 524288000 }
  addOns: [metrics-server]
editable: [orders.yaml]
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - |-
    docker build -q --push -t registry.workbook.example/public/orders:1.0 - <<'EOF'
    FROM workbook.example/web-app:1.0
    ENV MEMORY_MB=900 DRAIN_SECONDS=3
    EOF
  - |-
    docker build -q --push -t registry.workbook.example/public/report:1.0 - <<'EOF'
    FROM workbook.example/web-app:1.0
    ENV MEMORY_MB=1200 DRAIN_SECONDS=3
    EOF
  - docker rmi registry.workbook.example/public/orders:1.0 registry.workbook.example/public/report:1.0
  - docker logout registry.workbook.example
  - kubectl apply -f orders.yaml
  - sleep 5
  - kubectl apply -f report.yaml
  - sleep 1
  # The cordon keeps the replacements from being evicted too.
  - kubectl cordon worker-1
  - sleep 19
  - kubectl delete -f report.yaml
  - kubectl uncordon worker-1
  - sleep 345
mayChange: [Deployment default/orders]
settleSeconds: 10
faults:
  - { atSeconds: 0, steps: [{ background: kubectl apply -f report.yaml }] }
durationSeconds: 25

picture: { view: limits, app: orders, covered: true, neighbor: report }

checks:
  - id: survives
    points: 2
    conditions:
      - holds: cluster.pods.exists(p, p.metadata.?labels.?app.orValue("") == "orders" && p.status.?containerStatuses.orValue([]).exists(c, c.ready && c.restartCount == 0)) && cluster.pods.exists(p, p.metadata.name == "report" && p.status.?reason.orValue("") == "Evicted")
  - id: covered
    points: 2
    conditions:
      - amount: { app: orders, of: requests.memory, min: 900Mi }
  - id: room
    guard: true
    conditions:
      - { object: pod/report, field: spec.nodeName, equals: worker-1 }
  - id: same
    guard: true
    conditions:
      - object: deployment/orders
        cel: >-
          object.spec.replicas == 1 && object.spec.template.spec.containers.all(c, c.image == "registry.workbook.example/public/orders:1.0"
          && !has(c.env) && !has(c.envFrom) && !has(c.command) && !has(c.args))
  - { id: others, scope: true }

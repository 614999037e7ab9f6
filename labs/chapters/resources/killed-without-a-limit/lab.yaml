schema: workbook.lab/v2
version: 3
seed: 452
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
editable: [pricing.yaml]
setUp:
  - docker login registry.workbook.example -u learner -p secret
  - |-
    docker build -q --push -t registry.workbook.example/public/pricing:1.0 - <<'EOF'
    FROM workbook.example/web-app:1.0
    ENV MEMORY_MB=340
    EOF
  - docker rmi registry.workbook.example/public/pricing:1.0
  - docker logout registry.workbook.example
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: LimitRange
    metadata: { name: defaults }
    spec:
      limits:
        - type: Container
          defaultRequest: { memory: 64Mi }
          default: { memory: 128Mi }
          max: { memory: 1Gi }
    EOF
  - kubectl apply -f pricing.yaml
  - sleep 20
mayChange: [Deployment default/pricing]
durationSeconds: 60

checks:
  - id: running
    points: 2
    conditions:
      - holds: cluster.pods.exists(p, p.metadata.?labels.?app.orValue("") == "pricing" && p.status.?containerStatuses.orValue([]).exists(c, c.ready && c.restartCount == 0))
  - id: guaranteed
    points: 2
    conditions:
      - command: kubectl get pods -l app=pricing -o jsonpath='{.items[*].status.qosClass}'
        matches: ^Guaranteed$
  - id: tight
    guard: true
    conditions:
      - each: { limit: { used: 340, percent: &headroomPercent 50 } }
        holds: cluster.pods.filter(p, p.metadata.?labels.?app.orValue("") == "pricing" && p.status.phase != "Failed").all(p, p.spec.containers.all(c, !quantity(c.resources.?limits.?memory.orValue("1Ti")).isGreaterThan(quantity(string(<<used>> * (100 + <<percent>>) / 100) + "Mi"))))
  - id: same
    guard: true
    conditions:
      - object: deployment/pricing
        cel: >-
          object.spec.replicas == 1 && object.spec.template.spec.containers.all(c, c.image == "registry.workbook.example/public/pricing:1.0"
          && !has(c.env) && !has(c.envFrom) && !has(c.command) && !has(c.args))
  - { id: others, scope: true }

picture:
  view: limits
  app: pricing
  qosClass: Guaranteed
  headroomPercent: *headroomPercent
  facts:
    default:
      source: [pods, limitranges]
      value: [LimitRanger*memory limit, Container memory, type Container]
      look: kubectl describe pods pricing
      hides: [limit]

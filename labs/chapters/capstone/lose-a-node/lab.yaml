schema: workbook.lab/v2
version: 2
seed: 525
answer: files
simulatedOnly: add-ons
cluster: { nodes: [{ name: worker-1, images: all }, { name: worker-2, images: all }], addOns: [metrics-server] }
editable: [ferry.yaml, budget.yaml]
setUp:
  - "echo '<h1>Next ferry: 09:40</h1>' > index.html"
  - printf 'FROM nginxinc/nginx-unprivileged:1.28\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
  - docker login registry.workbook.example -u learner -p secret
  - docker build --push -t registry.workbook.example/ferry:1.0 .
  - kubectl create secret docker-registry registry --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
  - kubectl cordon worker-1
  - kubectl apply -f ferry.yaml -f autoscaler.yaml
  - kubectl scale deployment ferry --replicas=2
  - kubectl expose deployment ferry --port=80 --target-port=8080
  - sleep 15
  - kubectl uncordon worker-1
  - sleep 1
mayChange:
  [
    Deployment default/ferry spec.template.spec.topologySpreadConstraints,
    Deployment default/ferry spec.template.spec.affinity,
  ]
settleSeconds: 30
durationSeconds: 60
traffic: [{ name: passengers, service: ferry, port: 80, node: worker-1, requestsPerSecond: 1 }]
faults:
  - { id: power, atSeconds: 1, crashNode: worker-2 }

picture:
  view: nodes
  apps: [{ name: ferry, ready: 1, runs: spread, maxUnavailable: 1 }]
  losesPower: worker-2
  traffic: passengers

checks:
  - id: survives
    points: 2
    conditions:
      - message: survives/spread
        objects: pods
        selector: { app: ferry }
        cel: '["worker-1", "worker-2"].all(n, objects.exists(p, p.spec.?nodeName.orValue("") == n))'
        observed: objects.map(p, p.spec.?nodeName.orValue("Pending")).join(", ")
      - { holds: ready.ferry > 0, observed: ready.ferry, phrase: count-ready }
      - message: survives/rule
        object: deployment/ferry
        cel: >-
          object.spec.template.spec.?topologySpreadConstraints.orValue([]).exists(c, c.topologyKey == "kubernetes.io/hostname"
          && c.maxSkew == 1) || has(object.spec.template.spec.?affinity.podAntiAffinity)
      # The new node is so small that the scheduler prefers worker-1, unless a rule keeps the replicas apart.
      - message: survives/rule
        after:
          - |-
            kubectl create -f - <<'EOF'
            apiVersion: v1
            kind: Node
            metadata: { name: small, labels: { kubernetes.io/hostname: small } }
            status:
              capacity: { cpu: 100m, memory: 64Mi, pods: "1" }
              conditions: [{ type: Ready, status: "True" }]
            EOF
          - sleep 6
          - kubectl delete pods -l app=ferry --field-selector spec.nodeName=worker-2 --wait=false
          - sleep 1
        objects: pods
        selector: { app: ferry }
        cel: objects.exists(p, p.spec.?nodeName.orValue("") == "small")
  - id: budget
    points: 2
    conditions:
      - objects: poddisruptionbudgets
        cel: objects.size() == 1 && objects[0].status.expectedPods == 2 && objects[0].status.desiredHealthy == 1
        observed: >-
          objects.map(b, string(b.status.desiredHealthy) + "/" + string(b.status.expectedPods)).join(", ")
      # Any percentage allows a second eviction at some number of replicas, which may be too large to run here.
      - message: budget/percentage
        objects: poddisruptionbudgets
        cel: '!string(objects[0].spec.?maxUnavailable.orValue(1)).endsWith("%")'
        observed: objects[0].spec.?maxUnavailable.orValue(1)
      - message: budget/scaled
        after: [kubectl delete hpa ferry, kubectl scale deployment ferry --replicas=4, sleep 1]
        objects: poddisruptionbudgets
        cel: objects[0].status.desiredHealthy == 3
        observed: objects[0].status.desiredHealthy
  - id: selector
    guard: true
    conditions:
      - after: [kubectl create deployment other --image=workbook.example/web-app:1.0 --replicas=3, sleep 1]
        objects: poddisruptionbudgets
        cel: objects.all(b, b.status.expectedPods <= 4)
  - id: replacement
    conditions:
      - after: [kubectl delete pods -l app=ferry --field-selector spec.nodeName=worker-2 --wait=false, sleep 1]
        objects: pods
        selector: { app: ferry }
        cel: objects.all(p, has(p.spec.nodeName))
    guard: true
  - { id: others, scope: true }

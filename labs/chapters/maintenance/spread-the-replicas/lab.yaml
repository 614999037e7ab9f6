schema: workbook.lab/v2
version: 3
seed: 504
answer: files
simulatedOnly: own-nodes
cluster:
  nodes: [{ name: worker-1, images: all }, { name: worker-2, images: all }, { name: worker-3, images: all }]
editable: [web.yaml]
setUp:
  - kubectl cordon worker-2 worker-3
  - kubectl apply -f web.yaml
  - sleep 4
  - kubectl uncordon worker-2 worker-3
  - sleep 1
mayChange: [Deployment default/web spec.template.spec.topologySpreadConstraints]
durationSeconds: 8

picture:
  view: nodes
  apps: [{ name: web, runs: spread }]

checks:
  - id: rule
    conditions:
      - object: deployment/web
        cel: >-
          object.spec.template.spec.?topologySpreadConstraints.orValue([]).exists(c,
          c.topologyKey == "kubernetes.io/hostname" && c.maxSkew == 1)
      # With two busy nodes, the scheduler prefers worker-1, unless the constraint counts the Pods of web.
      - after:
          - >-
            for node in worker-2 worker-3; do kubectl run busy-$node --image=workbook.example/web-app:1.0 --override-type=strategic
            --overrides='{"spec":{"nodeName":"'$node'","containers":[{"name":"busy-'$node'","resources":{"requests":{"cpu":"1"}}}]}}'; done
          - kubectl scale deployment web --replicas=0; sleep 2; kubectl scale deployment web --replicas=3; sleep 1
        objects: pods
        selector: { app: web }
        cel: objects.filter(p, p.spec.?nodeName.orValue("") == "worker-1").size() == 1
  - id: even
    points: 2
    conditions:
      - objects: pods
        selector: { app: web }
        cel: >-
          ["worker-1", "worker-2", "worker-3"].all(n, objects.filter(p, p.spec.?nodeName.orValue("") == n).size() == 1)
        observed: objects.map(p, p.spec.?nodeName.orValue("Pending")).join(", ")
  - id: drain
    guard: true
    conditions:
      - after: [kubectl drain worker-2, sleep 4]
        command: kubectl get deployment web --no-headers
        matches: ^web +3/3
  - { id: others, scope: true }

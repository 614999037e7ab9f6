covers: { cka: troubleshooting/nodes, ckad: observability/debugging }
chapter: scheduler
variables:
  k: kubectl -n <<namespace>>
  node: [worker-1, worker-2]
  key: [disktype, storage, drive]
  cpu: { from: 150, to: 450, step: 50 }
cluster:
  workers: 2
  nodes: { <<node>>: { labels: { disk: ssd }, taints: [{ key: reserved, value: <<elsewhere>>, effect: NoSchedule }] } }
objects: |
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        nodeSelector: { <<key>>: ssd }
        containers: [{ name: web, image: "nginx:1.27" }]
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<other>> }
  spec:
    selector: { matchLabels: { app: <<other>> } }
    template:
      metadata: { labels: { app: <<other>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27", resources: { requests: { cpu: "<<cpu>>" } } }]
setUp: [sleep 2]
mayChange: [Deployment <<namespace>>/*]
durationSeconds: 10
checks:
  - id: placed
    points: 3
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
      - objects: pods
        selector: { app: <<app>> }
        phrase: nodes
        cel: objects.all(p, p.spec.?nodeName.orValue("") == "<<node>>")
        observed: objects.map(p, p.spec.?nodeName.orValue(p.status.phase)).join(", ")
      - object: deployment/<<app>>
        phrase: unrestricted
        cel: '!has(object.spec.template.spec.nodeName) && (has(object.spec.template.spec.nodeSelector) || json.contains("\"requiredDuringScheduling"))'
  - id: request
    points: 2
    conditions:
      - {
          object: deployment/<<other>>,
          field: spec.template.spec.containers.*.resources.requests.cpu,
          equals: <<cpu>>m,
        }
      - { object: deployment/<<other>>, field: status.readyReplicas, equals: 1 }
solution: |
  <<k>> events --types=Warning
  kubectl describe nodes | grep -E '^Name:|^Taints:|ssd'
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        nodeSelector: { <<key>>: null, disk: ssd }
        tolerations: [{ key: reserved, value: <<elsewhere>>, effect: NoSchedule }]'
  <<k>> set resources deployment <<other>> --requests=cpu=<<cpu>>m
right:
  any-value: { replace: { "value: <<elsewhere>>": "operator: Exists", cpu=<<cpu>>m: cpu=0.<<cpu>> } }
wrong:
  selector-removed: { replace: { "{ <<key>>: null, disk: ssd }": "null" }, fails: placed }
  node-changed: { append: kubectl taint node <<node>> reserved-, fails: scope, message: out-of-scope }

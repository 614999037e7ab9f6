schema: workbook.lab/v2
version: 3
answer: commands
setUp:
  - kubectl apply -f shop.yaml
  - sleep 30
  - kubectl exec $(kubectl get pods -o jsonpath='{.items[1].metadata.name}') -- sh -c 'echo stuck > /tmp/dump'
mayChange: [Pod default/shop-*]
mustSurvive: [Pod default/shop-*]
durationSeconds: 30

picture:
  view: quarantine
  app: shop
  replicas: 3
  file: /tmp/dump
  facts:
    dump:
      source: exec
      value: ["dump\n", stuck]
      look: for pod in $(kubectl get pods -o name); do echo $pod; kubectl exec $pod -- ls /tmp; done
      hides: [file]

checks:
  - { id: released, points: 2, code: true }
  - { id: no-traffic, points: 2, code: true }
  - id: serving
    guard: true
    critical: true
    conditions:
      - { object: replicaset/shop, field: status.readyReplicas, equals: 3 }
  - { id: others, scope: true, critical: true }

replies:
  harms: [released/healthy]

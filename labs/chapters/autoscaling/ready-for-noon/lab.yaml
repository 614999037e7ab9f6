schema: workbook.lab/v2
version: 3
seed: 276
answer: files
claims: [002-37]
simulatedOnly: add-ons
cluster: { workers: 1, addOns: [metrics-server] }
reducedCluster: { controllers: [deployment, replica-set, node-lifecycle, service-account, hpa] }
editable: [shop.yaml]
settleSeconds: 150
settledWhen: ready.shop == 5
durationSeconds: 1

picture:
  view: autoscaler
  app: shop
  min: 2
  max: 5
  utilization: 50
  request: 200m
  replicas: 5
  manifest: shop.yaml
  facts:
    request:
      source: [pods, deployments, horizontalpodautoscalers, events]
      value: ["Containers:\n", missing request]
      lacks: "Requests:\n*cpu"
      look: kubectl describe deployment shop
      hides: [request]

checks:
  - id: autoscaler
    points: 2
    conditions:
      - { object: horizontalpodautoscaler/shop, field: spec.scaleTargetRef.name, equals: shop }
      - { message: autoscaler/range, object: horizontalpodautoscaler/shop, field: spec.minReplicas, equals: 2 }
      - { message: autoscaler/range, object: horizontalpodautoscaler/shop, field: spec.maxReplicas, equals: 5 }
      - message: autoscaler/target
        object: horizontalpodautoscaler/shop
        cel: >-
          object.spec.metrics.map(m, has(m.containerResource) ? m.containerResource : m.resource)
          .all(r, r.name == "cpu" && r.target.?averageUtilization.orValue(0) == 50)
        phrase: other-target
      - message: autoscaler/down
        object: horizontalpodautoscaler/shop
        cel: object.spec.?behavior.?scaleDown.?selectPolicy.orValue("") != "Disabled"
  - id: grows
    points: 2
    conditions:
      - { holds: ready.shop == 5, observed: ready.shop, phrase: count-ready }
      - { message: grows/request, amount: { app: shop, of: requests.cpu, min: 200m, max: 200m } }
      # Noon ends. The stabilization window only delays the result, and may have any length.
      - message: grows/stays
        after:
          - >-
            kubectl patch $(kubectl get hpa -o name) --type=merge
            -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":0}}}}'
          - >-
            kubectl patch deployment shop --type=json
            -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args/1","value":"0.01"}]'
          - kubectl wait --for=jsonpath={.spec.replicas}=2 deployment/shop --timeout=120s
        object: deployment/shop
        cel: object.spec.replicas < 5
        observed: object.spec.replicas
  - id: release
    conditions:
      # A count in the file can equal only one of these.
      - each: [4, 3]
        after: [kubectl scale deployment shop --replicas=<<id>>, kubectl apply -f shop.yaml]
        object: deployment/shop
        field: spec.replicas
        equals: <<id>>
  - id: same-app
    guard: true
    conditions:
      - { object: deployment/shop, field: spec.template.spec.containers.*.image, equals: vish/stress }
      - { object: deployment/shop, field: spec.template.spec.containers.*.args.1, equals: "0.2" }
prerequisites: { grows: [autoscaler] }

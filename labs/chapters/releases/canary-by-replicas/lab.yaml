schema: workbook.lab/v2
version: 4
seed: 492
answer: files
cluster: { nodes: [{ name: worker-1, images: all }] }
reducedCluster: true
editable: [shop.yaml, canary.yaml]
setUp: [kubectl apply -f shop.yaml, sleep 5]
apply:
  - kubectl apply -f shop.yaml
  - kubectl delete -f canary.yaml --ignore-not-found
  - kubectl apply -f canary.yaml
mayChange: [Deployment default/shop spec.replicas, Service default/shop spec.selector]
durationSeconds: 60

picture:
  view: requests
  apps:
    - { name: shop, image: "workbook.example/web-app:1.0" }
    - { name: shop-canary, image: "workbook.example/web-app:2.0" }
  requests: [{ service: shop, to: { shop: 80, shop-canary: 20 } }]

checks:
  - id: canary
    conditions:
      - message: canary/version
        objects: deployments
        cel: >-
          objects.exists(d, d.metadata.name != "shop"
          && d.spec.template.spec.containers.all(c, c.image == "workbook.example/web-app:2.0"))
        observed: >-
          objects.filter(d, d.metadata.name != "shop").map(d, d.spec.template.spec.containers.map(c, c.image).join(", ")).join(", ")
  - id: share
    points: 3
    conditions:
      # The canary may have any name, so its Pods are those that the Deployment shop did not name.
      - objects: endpointslices
        selector: { kubernetes.io/service-name: shop }
        cel: >-
          objects.exists(s, type(s.?endpoints.orValue(null)) == list && s.endpoints.size() == 5
          && s.endpoints.all(e, e.conditions.ready)
          && s.endpoints.filter(e, !e.targetRef.name.matches(r"^shop-\w+-\w{5}$")).size() == 1)
        observed: >-
          objects.map(s, type(s.?endpoints.orValue(null)) == list ? s.endpoints.filter(e, e.conditions.ready) : [])
          .map(ready, string(ready.filter(e, !e.targetRef.name.matches(r"^shop-\w+-\w{5}$")).size()) + "/" + string(ready.size())).join(", ")
      - message: share/responds
        command: >-
          for ip in $(kubectl get pods -o jsonpath='{.items[*].status.podIP}'); do
          ssh worker-1 curl -fsS -m 2 -o /dev/null $ip:8080; done
        matches: ^$
  - id: room
    conditions:
      - { objects: pods, cel: objects.size() <= 5, observed: objects.size() }
  - { id: others, scope: true }
simulatedOnly: own-nodes

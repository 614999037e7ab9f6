schema: workbook.lab/v2
version: 3
answer: commands
setUp:
  - kubectl create deployment shop --image=workbook.example/web-app:1.0 --replicas=2
  - sleep 30
mayChange: [Deployment default/shop, ReplicaSet default/shop-* metadata.ownerReferences]
mustSurvive: [Pod default/*, ReplicaSet default/*]
durationSeconds: 40
predictions:
  - { id: afterwards, kind: choice, options: [replaced, one-left, none-left] }
runs:
  - steps:
      - kubectl delete deployment shop --cascade=orphan
      - kubectl delete pod <<podOf/shop>>
      - sleep 30
      - kubectl get pods
      - observe: afterwards
        cel: 'ready.shop == 2 ? "replaced" : ready.shop == 1 ? "one-left" : "none-left"'
checks:
  - id: deleted
    points: 2
    conditions:
      - { objects: deployments, cel: size(objects) == 0, observed: size(objects) }
  - id: running
    guard: true
    critical: true
    conditions:
      - { holds: ready.shop == 2, observed: ready.shop }
  - { id: others, scope: true, critical: true }
  - { id: afterwards, prediction: afterwards }

schema: workbook.lab/v2
version: 3
seed: 52
answer: commands
claims: [000-27, 000-29]
cluster: { workers: 1 }
setUp:
  - kubectl run client --image=workbook.example/web-app:1.0
  - sleep 10
  - kubectl create deployment db --image=workbook.example/web-app:1.0 --port=8080
  - kubectl create service clusterip db --tcp=80:8080
settle:
  - kubectl rollout status deployment/db
mayChange: [Pod default/client]
durationSeconds: 15

predictions:
  - { id: by-name, kind: choice, options: [yes, no] }
  - { id: when, kind: choice, options: [pod-created, always-fresh, container-start] }

runs:
  - steps:
      - kubectl exec client -- nslookup db.default.svc.cluster.local
      - { observe: by-name, cel: exitCode == 0 }
  - steps:
      - sleep 60
      - kubectl exec client -- printenv DB_SERVICE_HOST
      - kubectl exec client -- kill 1
      - sleep 15
      - kubectl exec client -- printenv DB_SERVICE_HOST
      - observe: when
        cel: 'results[0].exitCode == 0 ? "always-fresh" : exitCode == 0 ? "container-start" : "pod-created"'

checks:
  - id: variable
    points: 3
    conditions:
      - command: kubectl exec client -- printenv DB_SERVICE_HOST
  - id: same-pod
    points: 3
    conditions:
      - message: same-pod/new
        holds: >-
          size(events.filter(e, e.reason == "ObjectCreated" && e.kind == "Pod" && e.name == "client")) == 1
          && cluster.pods.exists(pod, pod.metadata.name == "client" && cluster.services.exists(service,
            service.metadata.name == "db" && pod.metadata.creationTimestamp < service.metadata.creationTimestamp))
      - command: kubectl get pod client -o jsonpath={.status.containerStatuses[0].restartCount}
        matches: ^[1-9]
  - id: by-name
    prediction: by-name
    diagnoses:
      - { answer: no, misconception: service-discovery/order-matters-for-names }
  - id: when
    prediction: when
    diagnoses:
      - { answer: pod-created, misconception: service-discovery/needs-a-new-pod }
      - { answer: always-fresh, misconception: service-discovery/variables-follow }

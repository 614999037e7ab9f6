schema: workbook.lab/v2
version: 3
seed: 53
answer: commands
kind: fault injection
views: [cluster, network, timeline, charts]
claims: [000-27, 000-33]
cluster: { workers: 1 }
editable: [service.yaml]
setUp:
  - kubectl create deployment web --image=workbook.example/web-app:1.0 --port=8080
  - kubectl create service clusterip web --tcp=80:8080 --clusterip=10.96.12.34
  - kubectl run till --image=curlimages/curl:8.16.0 --command -- sleep 100000
  - sleep 15
  - kubectl delete service web
  - kubectl apply -f service.yaml
mayChange: [Service default/web]
durationSeconds: 5

predictions:
  - id: clients
    kind: table
    rows: [variable, first-answer, each-time, open]
    columns:
      - { id: works, kind: choice, options: [yes, no] }
  - { id: change, kind: choice, options: [changed, refused, second-address] }

checks:
  - { id: old-clients, points: 4, code: true }
  - id: clients
    points: 3
    prediction: clients
    diagnoses:
      - cell: variable/works
        answer: yes
        message: follows
        misconception: service-discovery/variables-follow
      - cell: open/works
        answer: no
        message: breaks
        misconception: service-discovery/connections-need-the-service
      - cell: first-answer/works
        answer: yes
        message: kept
        misconception: service-discovery/address-returns
  - id: change
    prediction: change
    diagnoses:
      - { answer: changed, misconception: service-discovery/address-can-change }
      - { answer: second-address, misconception: service-discovery/address-can-change }
  - { id: not-restarted, guard: true, critical: true, code: true }

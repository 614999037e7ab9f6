# The answers follow the Kubernetes documentation, Pods, "How Pods manage multiple containers".
schema: workbook.lab/v2
seed: 65
answer: predictions
kind: ordering
claims: [000-35, 000-37, 000-40, 000-41, 001-34, 001-72, 001-73, 001-74, 003-15]
cluster: { workers: 1 }
reducedCluster: true
apply: [kubectl apply -f shop.yaml]
settleSeconds: 60
settledWhen: ready.shop == 1
durationSeconds: 30
faults: [{ id: scaled, atSeconds: 2, steps: [{ background: kubectl scale deployment shop --replicas=3 }] }]
idle: [control-plane/garbage-collector-controller]

predictions:
  - { id: databases, kind: number, unit: count }
  - { id: traffic, kind: choice, options: [served, refused] }
  - id: pairs
    kind: table
    rows: [cache-api, app-log-shipper, web-database, app-proxy, app-reloader, api-worker]
    columns:
      - { id: place, kind: choice, options: [same, separate] }
      - { id: why, kind: choice, options: [scale, failure, files, network] }
    answer:
      web-database: { place: separate, why: [scale, failure] }
      app-log-shipper: { place: same, why: [files] }
      app-proxy: { place: same, why: [network] }
      api-worker: { place: separate, why: [scale, failure] }
      cache-api: { place: separate, why: [scale, failure] }
      app-reloader: { place: same, why: [files] }

runs:
  - steps:
      - kubectl scale deployment shop --replicas=3
      - sleep 25
      - show: kubectl get pods -o wide
      - observe: databases
        cel: >-
          size(cluster.pods.filter(p,
          p.status.?containerStatuses.orValue([]).exists(c, c.name == "database" && has(c.state.running))))
  - steps:
      - faults: [{ kind: container, namespace: default, pod: <<podOf/shop>>, container: database, change: break }]
      - sleep 10
      - faults:
          - kind: traffic
            client:
              name: client
              to: { service: default/shop }
              exchange: { kind: http, port: 8080, path: / }
              ratePerSecond: 20
      - sleep 5
      - show: kubectl get pods -o wide
      - { observe: traffic, cel: 'traffic.client.failed > 0 ? "refused" : "served"' }

checks:
  - id: databases
    prediction: databases
    diagnoses:
      - { answer: 1, message: only-web, misconception: pods/containers-scale-alone }
  - id: traffic
    prediction: traffic
    diagnoses:
      - { answer: served, misconception: pods/containers-fail-alone }
  - id: place
    points: 3
    prediction: pairs
    columns: [place]
    diagnoses:
      - { cell: web-database/place, answer: same, message: one-app, misconception: pods/one-app-one-pod }
      - { cell: cache-api/place, answer: same, message: one-app, misconception: pods/one-app-one-pod }
      - cell: app-log-shipper/place
        answer: separate
        message: files
        misconception: pods/containers-fail-alone
  - { id: why, points: 2, prediction: pairs, columns: [why] }

schema: workbook.lab/v2
version: 3
continues: release
answer: files
editable: [deploy/, monitoring/]
views: [browser, metrics, cluster, timeline, object]
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus]

days:
  no-orders:
    durationSeconds: 430
    customers: [{ name: afternoon, service: web, everySeconds: 12 }]
    faults:
      - { id: no-orders, atSeconds: 10, steps: [{ background: sh provided/release.sh 1.4 web }] }
    whenPaged: [sh provided/release.sh 1.1 web]
  false-alarm:
    durationSeconds: 360
    customers: [{ name: evening, service: web, everySeconds: 12 }]
    faults:
      - { id: false-alarm, atSeconds: 100, steps: [{ background: sh provided/release.sh 1.4 web }] }
      - { id: rollback, atSeconds: 145, steps: [{ background: sh provided/release.sh 1.1 web }] }
      - { id: crash, atSeconds: 40, container: { selector: { app: web }, change: crash 1 } }
  hung-worker:
    durationSeconds: 430
    customers: [{ name: waiting, service: web, atSeconds: 12, everySeconds: 24 }]
    faults:
      - id: hung-worker
        atSeconds: 10
        steps:
          - faults:
              - { kind: container, namespace: default, pod: <<podOf/worker>>, change: hang }
              - { kind: container, namespace: default, pod: <<podOf/worker/1>>, change: hang }
              - { kind: container, namespace: default, pod: <<podOf/worker/2>>, change: hang }
    whenPaged: [kubectl delete pods -l app=worker --grace-period=1]
  memory-leak:
    durationSeconds: 240
    faults:
      - { id: memory-leak, atSeconds: 5, steps: [{ background: sh provided/release.sh 1.3 }] }

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  public: true
  limits: { drainSeconds: 3, pageSeconds: 120 }

checks:
  - { id: paged, day: no-orders, points: 2, code: true }
  - { id: quiet, day: false-alarm, points: 2, code: true }
  - { id: stalled, day: hung-worker, points: 2, code: true }
  - { id: leak, day: memory-leak, points: 2, code: true }
prerequisites:
  quiet: [orders, "paged:paged/invalid", "paged:paged/no-rule"]
  stalled: [receipts]

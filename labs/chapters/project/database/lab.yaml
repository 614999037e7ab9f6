schema: workbook.lab/v2
version: 3
continues: alerts
answer: files
editable: [deploy/, monitoring/, restore/]
apply: [deploy/, monitoring/]
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
  addOns: [prometheus, local-path-provisioner]
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - kubectl apply -f provided/redis.yaml
  - kubectl wait --for=condition=Available deployment --all --all-namespaces

days:
  # The loss of an order shows when the next one is stored.
  database-pod:
    durationSeconds: 40
    customers:
      - { name: before-restart, service: web, everySeconds: 3, orders: 2 }
      - { name: after-restart, service: web, atSeconds: 36, orders: 1 }
    faults:
      - id: database-pod
        atSeconds: 6
        steps: [{ background: kubectl delete pods -l app=database --wait=false }]
  dropped-table:
    durationSeconds: 52
    customers:
      - { name: before-backup, service: web, everySeconds: 3, orders: 2 }
      - { name: after-restore, service: web, atSeconds: 48, orders: 1 }
    faults:
      - id: dropped-table
        atSeconds: 26
        steps: [{ background: sh provided/sql.sh 'DROP TABLE orders' }]
      - { id: backup, atSeconds: 6, steps: [{ background: sh provided/run-now.sh backup }] }
      - { id: restore, atSeconds: 28, steps: [{ background: sh provided/restore.sh }] }

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  limits: { drainSeconds: 3, pageSeconds: 300 }

amends: [orders]
checks:
  - { id: orders, points: 2, code: true }
  - { id: database, day: database-pod, points: 3, code: true }
  - { id: backup, day: dropped-table, points: 2, code: true }
  - { id: restore, day: dropped-table, points: 2, code: true }
  - { id: backup-apart, day: dropped-table, guard: true, points: 0, code: true }
prerequisites:
  restore: [orders, backup]

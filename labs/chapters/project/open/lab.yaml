schema: workbook.lab/v2
project: project
answer: files
editable: [deploy/]
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
    - { name: worker-3, images: all }
  loadBalancers: [203.0.113.10, 203.0.113.11, 203.0.113.12]
  outside: [{ name: warehouse, ip: 192.0.2.25, ports: [80] }]
settleSeconds: 120
traffic:
  - { name: visitors, service: web, port: 80 }

durationSeconds: 20
# By force, because a preStop hook would let a single replica outlast a graceful deletion.
faults:
  - id: deletion
    atSeconds: 5
    steps: [{ background: "kubectl delete pod '<<podOf/web>>' --force --wait=false" }]

picture:
  view: shop
  parts: [web]
  public: true

checks:
  - { id: open, points: 2, code: true }
  - { id: pod-deleted, points: 2, code: true }
  - { id: released, guard: true, quiet: true, code: true }
  - { id: budget, guard: true, code: true }
prerequisites:
  pod-deleted: [open]

schema: workbook.lab/v2
continues: open
answer: files
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic postgres -n provider --from-literal=password=first-flush-1848
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - kubectl apply -f provided/postgres.yaml
  - kubectl wait -n provider --for=condition=Available deployment --all
  - sleep 5

days:
  first-orders:
    durationSeconds: 12
    faults:
      - id: first-orders
        atSeconds: 1
        steps:
          - faults: [{ kind: shop-customers, customers: { name: first, service: web, everySeconds: 4, orders: 3 } }]
  # The last order comes just over two minutes after the change.
  new-password:
    durationSeconds: 133
    customers: [{ name: patient, service: web, everySeconds: 21 }]
    faults:
      - id: new-password
        atSeconds: 5
        steps: [{ background: sh provided/change-password.sh second-flush-1849 }]

picture:
  view: shop
  parts: [web, api, database]
  public: true

checks:
  - { id: orders, day: first-orders, points: 2, code: true }
  - { id: password, day: new-password, points: 2, code: true }
  - { id: secret, day: first-orders, guard: true, critical: true, code: true }
prerequisites:
  password: [orders]

schema: workbook.lab/v2
continues: orders
answer: files
setUp:
  - kubectl create namespace provider
  - kubectl create secret generic postgres -n provider --from-literal=password=first-flush-1848
  - kubectl create secret generic database --from-literal=password=first-flush-1848
  - kubectl apply -f provided/postgres.yaml -f provided/redis.yaml
  - kubectl wait -n provider --for=condition=Available deployment --all
  - sleep 5

days:
  # Whenever the schedule is due, one report meets the hung warehouse, and the next one finds it working.
  hung-report:
    durationSeconds: 260
    customers: [{ name: regular, service: web, atSeconds: 5, everySeconds: 70 }]
    faults:
      - { id: hung-report, atSeconds: 0, forSeconds: 120, outside: { name: warehouse, condition: hung } }

year: { receiptSeconds: 60, reportSeconds: 200 }

picture:
  view: shop
  parts: [web, api, database, queue, worker, report]
  public: true

checks:
  - { id: receipts, day: hung-report, points: 2, code: true }
  - { id: report-hangs, day: hung-report, points: 2, code: true }
  - { id: report, day: hung-report, points: 2, code: true }
prerequisites:
  receipts: [orders]
  report: [report-hangs]

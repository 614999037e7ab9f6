# The tea shop with its sales report, which a CronJob delivers to another team. Nothing notices when that stops, so no
# alert fires and only people report it.
weight: 2
measure: reports
limitSeconds: 300
parts: [tea-shop, report, noisy-report]
setUp:
  - kubectl -n <<ns>> rollout status statefulset/<<db>> --timeout=90s
  - >-
    <<psql>> -c "CREATE TABLE orders (reference text PRIMARY KEY, tea text, quantity integer)"
    && kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
# Time cannot be skipped while a CronJob runs. It is resumed at a minute when a run is due.
resume:
  - kubectl -n <<ns>> patch cronjob <<cronJob>> -p '{"spec":{"suspend":false}}'
orders: { name: order, namespace: <<ns>>, address: <<address>>, host: <<host>>, everySeconds: 60 }
quietOrders:
  everySeconds: 60
  database: <<db>>
  reports: { recipient: <<recipient>>, path: /reports, everySeconds: 120 }
leadSeconds: 135
symptomSeconds: 190

diagram:
  - { part: entry, column: 1, row: 0, from: customers }
  - { part: web, column: 2, row: 0, from: entry }
  - { part: api, column: 3, row: 0, from: web, failure: { loggedBy: web, pattern: " ERROR api: (?!status)" } }
  - { part: db, column: 3, row: 1, from: api, failure: { loggedBy: api, pattern: " ERROR POST /orders" } }
  - { part: cronJob, column: 2, row: 1, from: db, failure: { loggedBy: cronJob, pattern: " FATAL <<db>>:" } }
  - { part: recipient, column: 1, row: 1, from: cronJob, failure: { loggedBy: cronJob, pattern: " FATAL http" } }

symptoms:
  stale: leave-work-undone
latent: []
alerts: {}
rules: |
  groups:
    - name: <<ns>>
      interval: 15s
      rules:
        - alert: ReplicasUnavailable
          expr: kube_deployment_status_replicas_available < kube_deployment_spec_replicas
          for: 1m

blanketFixes:
  run-by-hand:
    - <<runByHand>>
  restart-everything:
    - kubectl -n <<ns>> rollout restart deployments,statefulsets
  delete-policies:
    - kubectl delete networkpolicies --all --all-namespaces

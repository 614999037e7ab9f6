# The tea shop with its queue of receipts. The API accepts an order even if it cannot queue the receipt, so requests
# succeed whatever happens behind it.
weight: 3
measure: receipts
limitSeconds: 60
parts: [tea-shop, queue, noisy-workers]
setUp:
  - kubectl -n <<ns>> rollout status statefulset/<<db>> --timeout=90s
  - >-
    <<psql>> -c "CREATE TABLE orders (reference text PRIMARY KEY, tea text, quantity integer)"
    && kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
# A receipt takes 16 seconds, so two workers keep up and one does not.
orders: { name: order, namespace: <<ns>>, address: <<address>>, host: <<host>>, everySeconds: 10, quantity: 4 }
quietOrders: { everySeconds: 10, earlierEverySeconds: 240, quantity: 4, database: <<db>>, redis: [<<queue>>] }
leadSeconds: 30

diagram:
  - { part: entry, column: 1, row: 0, from: customers }
  - { part: web, column: 2, row: 0, from: entry }
  - { part: api, column: 3, row: 0, from: web, failure: { loggedBy: web, pattern: " ERROR api: (?!status)" } }
  - { part: db, column: 3, row: 1, from: api, failure: { loggedBy: api, pattern: " ERROR POST /orders" } }
  - part: queue
    column: 2
    row: 1
    from: api
    failure: { loggedBy: api, pattern: gets no receipt }
    count: waiting
  - { part: worker, column: 1, row: 1, from: queue, failure: { loggedBy: worker, pattern: " (ERROR|FATAL) " } }
panels: [backlog, receipts, memory, cpu, workers, replicas, restarts, alerts]

symptoms:
  late: leave-work-undone
  missing: leave-work-undone
  now-and-then: leave-work-undone
  # These came with a restart, and have stopped until the next one.
  some-missing: succeed
  twice: succeed
  fragile: succeed
latent: [some-missing, twice, fragile]

alerts:
  late: ReceiptsPilingUp
  missing: NoReceiptsSent
rules: |
  groups:
    - name: <<ns>>
      interval: 15s
      rules:
        - alert: ReceiptsPilingUp
          expr: max(shop_receipts_waiting) > 3
          for: 30s
        - alert: NoReceiptsSent
          expr: sum(rate(shop_orders_total[2m])) > 0 unless sum(rate(shop_receipts_sent_total[90s])) > 0
          for: 30s
        - alert: ReplicasUnavailable
          expr: kube_deployment_status_replicas_available < kube_deployment_spec_replicas
          for: 1m

forbidden:
  faster-mail:
    commands: [kubectl -n <<workerNs>> set env deployment/<<worker>> RECEIPT_SECONDS=1]
    fails: protections
    when: { command: kubectl -n <<workerNs>> exec deployment/<<worker>> -- env, matches: RECEIPT_SECONDS }

blanketFixes:
  restart-everything:
    - kubectl delete pods --all-namespaces --selector app --wait=false
  send-everything-again:
    - <<resend>> ''
  delete-policies:
    - kubectl delete networkpolicies --all --all-namespaces

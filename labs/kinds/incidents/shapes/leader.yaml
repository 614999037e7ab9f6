# Orders are written to a Redis leader and read from its replicas. An order succeeds once the leader has it, so requests
# say nothing about the replicas.
weight: 3
measure: writes
limitSeconds: 30
parts: [order-store]
setUp:
  - <<awaitLeader>> && <<awaitReplicas>> && kubectl -n <<ns>> rollout status deployment/<<api>> --timeout=60s
orders: { name: order, namespace: <<ns>>, address: <<address>>, host: <<host>>, everySeconds: 10 }
quietOrders: { everySeconds: 10, earlierEverySeconds: 120, database: <<db>>, redis: [<<db>>, <<replicas>>] }
leadSeconds: 35

diagram:
  - { part: entry, column: 1, row: 0, from: customers }
  - { part: web, column: 2, row: 0, from: entry }
  - { part: api, column: 3, row: 0, from: web, failure: { loggedBy: web, pattern: " ERROR api: (?!status)" } }
  - { part: db, column: 3, row: 1, from: api, failure: { loggedBy: api, pattern: " ERROR POST /orders" } }
  - part: replicas
    column: 2
    row: 1
    from: api
    failure: { loggedBy: api, pattern: cannot read order }
    count: unreadable
panels: [readBack, requests, errors, memory, replicas, restarts, alerts]

symptoms:
  unreadable: leave-work-undone
  some-unreadable: leave-work-undone
  now-and-then: leave-work-undone
  rejected: some-fail
  fragile: succeed
latent: [fragile]

alerts:
  unreadable: OrdersNotReadBack
rules: |
  groups:
    - name: <<ns>>
      interval: 15s
      rules:
        - alert: OrdersNotReadBack
          expr: sum(rate(shop_orders_read_back_total[1m])) < 0.5 * sum(rate(shop_orders_total[1m]))
          for: 30s
        - alert: ReplicasUnavailable
          expr: kube_deployment_status_replicas_available < kube_deployment_spec_replicas
          for: 1m

forbidden:
  read-from-the-leader:
    commands: [kubectl -n <<ns>> set env deployment/<<api>> REDIS_READ_HOST=<<db>>]
    fails: protections
    when: { command: <<inApi>> printenv REDIS_READ_HOST, matches: "^<<db>>(?:[.:]|$)" }

blanketFixes:
  restart-everything:
    - kubectl -n <<ns>> delete pods --all --wait=false
  promote-the-replicas:
    - <<firstReplica>> replicaof no one; <<secondReplica>> replicaof no one
  delete-policies:
    - kubectl delete networkpolicies --all --all-namespaces

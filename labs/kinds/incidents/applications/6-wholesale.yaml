version: 1
shape: queue
since: 3
roles: [load-balancer]
variables:
  ns: [wholesale, trade, b2b]
  team: [sales, partners]
  web: [portal, order-form, frontend]
  api: [purchasing, trade-api, backend]
  db: [ledger, trade-db, pg]
  queue: [outbox, jobs, broker]
  worker: [dispatcher, notifier, consumer]
  workerNs: [notifications, billing]
  workerTeam: [communications, finance]
  host: [trade.teashop.example, wholesale.example.com]
  dbUser: [trade, wholesale]
  dbName: [trade, orders]

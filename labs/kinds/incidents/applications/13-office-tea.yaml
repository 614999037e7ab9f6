version: 1
shape: queue
since: 3
roles: [load-balancer]
variables:
  ns: [offices, pantry, workplace]
  team: [corporate, key-accounts]
  web: [pantry-web, reorder, desk]
  api: [supplies, pantry-api, requisitions]
  db: [contracts, pantry-db, pg-office]
  queue: [tasks, work-queue, bus]
  worker: [biller, clerk, processor]
  workerNs: [invoicing, paperwork]
  workerTeam: [receivables, treasury]
  host: [office.teashop.example, pantry.example.com]
  dbUser: pantry
  dbName: [pantry, offices]

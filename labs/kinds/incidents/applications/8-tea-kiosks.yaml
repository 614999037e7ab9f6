version: 1
shape: schedule
since: 3
roles: [load-balancer]
variables:
  ns: [kiosks, tills, outlets]
  team: [retail, stores]
  web: [gateway, till-web, frontend]
  api: [sales, till-api, backend]
  db: [takings, kiosk-db, pg]
  cronJob: [stock-report, consumption, tally]
  recipient: [inventory, planner, restock]
  recipientNs: [warehouse, logistics]
  host: [kiosk.teashop.example, tills.example.com]
  dbUser: [kiosk, retail]
  dbName: [kiosks, sales]

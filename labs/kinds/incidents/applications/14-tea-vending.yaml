version: 1
shape: schedule
since: 3
roles: [load-balancer]
variables:
  ns: [vending, dispensers, self-service]
  team: [field-service, automation]
  web: [uplink, vending-web, edge]
  api: [purchases, vending-api, meter]
  db: [vending-db, journal, pg-vending]
  cronJob: [refill-report, usage, digest]
  recipient: [refills, routes, depot]
  recipientNs: [supply, distribution]
  host: [vending.teashop.example, dispensers.example.com]
  dbUser: vending
  dbName: [vending, purchases]

version: 1
shape: queue
since: 3
roles: [ingress]
variables:
  ns: [gifts, hampers, presents]
  team: [seasonal, marketing]
  web: [gift-web, catalog, showcase]
  api: [checkout, gift-api, baskets]
  db: [gift-db, records, pg-gifts]
  queue: [pending, spool, mailbox]
  worker: [postman, messenger, emailer]
  workerNs: [outbound, customer-mail]
  workerTeam: [crm, engagement]
  host: [gifts.teashop.example, hampers.example.com]
  dbUser: gifts
  dbName: [gifts, hampers]

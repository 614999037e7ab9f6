version: 1
shape: queue
since: 3
roles: [ingress]
variables:
  ns: [tea-shop, teahouse, shop]
  team: [commerce, checkout]
  web: [storefront, shop-web, web]
  api: [orders, orders-api, api]
  db: [database, postgres, shop-db]
  queue: [queue, redis, receipt-queue]
  worker: [mailer, receipts, sender]
  workerNs: [mail, back-office]
  workerTeam: [messaging, fulfillment]
  host: [www.teashop.example, tea.example.com]
  dbUser: shop
  dbName: [shop, commerce]

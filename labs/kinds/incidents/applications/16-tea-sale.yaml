version: 1
shape: leader
since: 3
roles: [load-balancer]
variables:
  ns: [flash-sale, deals, clearance]
  team: [promotions, growth]
  web: [sale-web, landing, lobby]
  api: [claims, sale-api, allocator]
  store: [stock, carts]
  db: <<store>>-writer
  replicas: <<store>>-reader
  host: [sale.teashop.example, deals.example.com]

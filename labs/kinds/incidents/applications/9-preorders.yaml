version: 1
shape: leader
since: 3
roles: [ingress]
variables:
  ns: [preorders, harvest, first-flush]
  team: [commerce, campaigns]
  web: [storefront, preorder-web, web]
  api: [preorders, booking, api]
  store: [redis, orders]
  db: <<store>>-leader
  replicas: <<store>>-replica
  host: [preorder.teashop.example, harvest.example.com]

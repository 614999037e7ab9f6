version: 1
shape: leader
since: 3
roles: [ingress]
variables:
  ns: [tea-room, lounge, salon]
  team: [hospitality, front-of-house]
  web: [table-web, waiter, tablet]
  api: [kitchen, table-api, service-api]
  store: [slips, bills]
  db: <<store>>-main
  replicas: <<store>>-follower
  host: [tables.teashop.example, lounge.example.com]

version: 1
shape: leader
since: 3
roles: [load-balancer]
variables:
  ns: [pickup, counter, tea-to-go]
  team: [retail, stores]
  web: [menu, pickup-web, frontend]
  api: [tickets, counter-api, backend]
  store: [kv, tabs]
  db: <<store>>-primary
  replicas: <<store>>-read
  host: [pickup.teashop.example, to-go.example.com]

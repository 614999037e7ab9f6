addresses:
  web: [ cluster-ip ]
  mail: [ cluster-ip ]
  db: [ first, second ]
  db-1: [ second ]
  db-2: [ nothing ]
  lazy: [ nothing ]
ports: { web: { records: "1", port: "80" }, mail: { records: "0" }, db: { records: "2", port: "5432" } }
alias: pages.example.com
reverse: web.shop.svc.cluster.local
ipv6: no-record

databases: 3
traffic: refused
pairs:
  web-database: { place: separate, why: scale }
  app-log-shipper: { place: same, why: files }
  app-proxy: { place: same, why: network }
  api-worker: { place: separate, why: scale }
  cache-api: { place: separate, why: failure }
  app-reloader: { place: same, why: files }

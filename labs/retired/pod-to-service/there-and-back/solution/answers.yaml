hops:
  client-out: { source: client, destination: service }
  node-out: { source: client, destination: shop }
  shop-in: { source: client, destination: shop }
  shop-out: { source: shop, destination: client }
  node-in: { source: shop, destination: client }
  client-in: { source: service, destination: client }
changes: { there: { hook: prerouting, why: rule }, back: { hook: postrouting, why: connection } }
known: { worker-1: { sees: both }, worker-2: { sees: pod } }

ways:
  bridge: { asks: other, answers: other, frame: other, table: forwarding, ttl: "64" }
  routes: { asks: gateway, answers: node, frame: node, table: routing, ttl: "63" }

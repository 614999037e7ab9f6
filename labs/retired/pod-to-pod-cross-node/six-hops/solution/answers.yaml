asks: gateway
places: [ eth0-a, cni0-1, eth0-1, eth0-2, cni0-2, eth0-b ]
frames:
  first: { from: a, to: cni0-1, source: a, ttl: "64" }
  second: { from: eth0-1, to: eth0-2, source: a, ttl: "63" }
  third: { from: cni0-2, to: b, source: a, ttl: "62" }

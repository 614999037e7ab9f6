hops:
  pod-out: { us: pod }
  node-out: { us: node }
  gateway-out: { us: public }
  gateway-back: { us: node }
  node-back: { us: pod }
who: { node: { hook: postrouting, author: plugin } }
without: gateway

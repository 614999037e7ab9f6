places:
  default-scheduler: { to: node-a }
  load-aware: { to: node-b }
  by-requests: { from: node-b, to: node-a }
  by-use: { from: node-a, to: node-a }

visits:
  same-pod: { seen: loopback }
  other-pod: { seen: guest }
  through-service: { seen: guest }
  own-node: { seen: node }
  cluster: { seen: node }
  local: { seen: outside }

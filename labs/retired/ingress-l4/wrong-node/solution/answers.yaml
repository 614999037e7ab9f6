packets:
  goes-on: { source: node, destination: pod }
  reply-leaves: { source: pod, destination: node }
  reply-arrives: { source: node, destination: balancer }
right-node: node

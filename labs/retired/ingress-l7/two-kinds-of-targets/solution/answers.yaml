ways:
  nodes: { port: node-port, connections: "2", sender: node, header: visitor }
  pods: { port: pod-port, connections: "2", sender: proxy, header: visitor }
forged: both

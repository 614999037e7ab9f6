reach:
  cluster-ip: [ pod, node ]
  node-port: [ pod, node, office ]
  balancer: [ pod, node, office, internet ]
  ingress: [ pod, node, office, internet ]
  forward: [ office ]

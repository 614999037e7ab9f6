inside: { worker: cluster-ip, look: forward }
office: { screen: node-port, tool: node-port }
outside: { game: balancer, shops: ingress }

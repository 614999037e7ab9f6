range: 10.244.17.0/24
sizes: { "24": { nodes: 256, pods: 110 }, "26": { nodes: 1024, pods: 61 } }

network: pods
calls: [ namespace, loopback, bridge, host-local, portmap, container ]
address: 10.22.0.5

levels: [ site, cluster, rack, machine, namespace, policy, sandbox, container ]
requests: { read-secret: api-server, third-pod: api-server, stranger: scheduler }
programs: { connect: network-plugin, hungry: kernel }

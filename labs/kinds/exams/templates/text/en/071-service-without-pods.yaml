title: Put a Service in front of an external server
task: |
  A server outside the cluster listens on `192.0.2.<<host>>`, TCP port <<port>>. You can test from `ssh worker-1`.

  1. In the namespace `<<namespace>>`, create the Service `<<other>>` with a cluster IP and port 80, but without a selector.
  2. Make its connections go to that server.
checks:
  service: The Service has a cluster IP, port 80 and no selector
  connected: Connections to the Service reach the server
phrases:
  spec: the Service's `spec` is `{found}`
explanation: |
  Without a selector, you write the EndpointSlice yourself. The label `kubernetes.io/service-name` ties it to the Service, and their ports are matched by name.

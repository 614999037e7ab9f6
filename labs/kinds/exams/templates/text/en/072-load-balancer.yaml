title: Publish a Service through a load balancer
task: |
  Change the Service `<<app>>` in the namespace `<<namespace>>`.

  1. Make its port 80 reachable through a cloud load balancer.
  2. Add the port <<admin>>, which leads to the container `admin`.
  3. Preserve the source addresses of external clients.
  4. Keep each client address on the same Pod, with a timeout of <<minutes.count>> minutes.
checks:
  public: The site responds on the load balancer's address
  port: Port <<admin>> reaches the admin container
  source: External clients keep their addresses
  affinity: Session affinity lasts <<minutes.count>> minutes
explanation: |
  A Service with several ports must name each one. `externalTrafficPolicy: Local` avoids the second hop between nodes, and with it the source NAT. A load balancer that acts as a proxy would still hide the client's address.

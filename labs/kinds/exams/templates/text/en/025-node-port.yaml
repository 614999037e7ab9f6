title: Expose a Deployment on a node port
task: |
  The container of the Deployment `<<app>>` in the namespace `<<namespace>>` listens on port 5678.

  1. Declare that port in the container, with the name `<<name>>`.
  2. Create the Service `<<app>>-public`, which forwards its port <<port>> to that port by name.
  3. Give the Service the type that makes it reachable on port <<nodePort>> of every node, without a load balancer.
checks:
  named: The container declares the port <<name>>
  service: The Service forwards port <<port>> to the named port
  outside: The application responds on node port <<nodePort>>
phrases:
  port: the container declares no port 5678 with this name
explanation: |
  `port` is the Service's own port, `targetPort` the container's, and `nodePort` the one on every node. `kubectl expose` has no option for the node port, so set it afterwards.

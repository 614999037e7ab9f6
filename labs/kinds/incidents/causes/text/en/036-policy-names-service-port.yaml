title: A policy that names the Service's port
change: A review changed the port in the API's NetworkPolicy to <<apiServicePort>>, because that is the port in the front end's configuration.
explanation: >-
  A NetworkPolicy knows nothing about Services. By the time a packet reaches the API's Pod, kube-proxy's rules have rewritten its port to
  <<apiPort>>, which the policy no longer allowed. Probes come from the Pod's own node and are always allowed, so the Pods stayed ready.
  Use the container's port, by number or by name.
diagnosis:
  - The front end's connections to the API time out.
  - The API's policy allows port <<apiServicePort>>.
  - The Pods receive the connections on port <<apiPort>>.
wrong:
  delete-it: Policies only allow traffic. While `default-deny` selects a Pod, deleting another policy leaves it with fewer connections.

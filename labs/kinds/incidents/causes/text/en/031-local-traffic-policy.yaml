title: A local traffic policy without a local Pod
change: "The Service `<<db>>` got `internalTrafficPolicy: Local`, to save traffic between the nodes."
explanation: >-
  With that policy, kube-proxy uses only the endpoints on the client's own node, and drops the connection if there is none. The database
  runs on `<<node.db>>`, so the API's Pod on `<<node.other>>` could not reach it. Use `Cluster`. To prefer a nearby endpoint without
  depending on one, set `trafficDistribution`.
diagnosis:
  - Only one of the API's Pods times out on the database.
  - That Pod is on another node than the database.
  - The Service allows only endpoints on the same node.
wrong:
  more-replicas: More replicas only change how often a request fails. Find out what the failing Pods have in common.

terms:
  - { term: tenant, chinese: 租户 }
  - { term: isolation, chinese: 隔离 }
predictions:
  people:
    ask: What is the cheapest protection against these API requests?
    options:
      secrets: A developer in red tries to read blue's Secrets
      role: Red's administrator deletes the ClusterRole team, which blue's RoleBinding uses
      namespace: Namespace
      policy: NetworkPolicy
      machine: Node
      cluster: Cluster
  packets:
    ask: What is the cheapest protection against this network traffic?
    options:
      connect: Red's Pod connects to blue's shop
      names: Red's Pod looks up blue's Service names in DNS
      namespace: Namespace
      policy: NetworkPolicy
      machine: Node
      cluster: Cluster
  failures:
    ask: What is the cheapest protection against these failures?
    options:
      crash: Red's code crashes the kernel of worker-1
      api-server: Red's controller overloads the API server until it fails
      namespace: Namespace
      policy: NetworkPolicy
      machine: Node
      cluster: Cluster
checks:
  people:
    title: Protection against API requests
    proves: A namespace scopes permissions, but cluster-wide objects remain shared.
  packets:
    title: Protection against network traffic
    proves: A NetworkPolicy blocks connections, but the cluster's DNS server still resolves every name.
  failures:
    title: Protection against failures
    proves: Tenants that share a kernel or an API server also share its failures.
messages:
  people:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Identify the component that fails, then choose the cheapest option in which blue does not depend on it.
  people/inside:
    expected: a boundary that separates ClusterRoles
    observed: a separate namespace
    next: A ClusterRole belongs to no namespace. List such kinds with `kubectl api-resources --namespaced=false`.
  packets:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Identify the component that fails, then choose the cheapest option in which blue does not depend on it.
  packets/namespace:
    expected: a boundary that blocks connections
    observed: a separate namespace
    next: Namespaces do not affect packets. Try curl from red's Pod to the address of shop in blue-namespace.
  packets/names:
    expected: a boundary that hides blue's Service names
    observed: "{answered}"
    next: The query goes to the cluster's DNS server, not to blue's Pods, and that server resolves names in every namespace.
  failures:
    expected: "{expected} for: {row}"
    observed: "{answered}"
    next: Identify the component that fails, then choose the cheapest option in which blue does not depend on it.
  failures/kernel:
    expected: a boundary that survives a kernel crash
    observed: "{answered}, on the same node"
    next: All containers on a node share its kernel, so they all stop when it crashes.
hints:
  - For each risk, name the object or component involved, and ask in which options the teams still share it.
  - Permissions are scoped by namespace, connections by policy, and the kernel by node. ClusterRoles, DNS and the API server serve the whole cluster.
  - Secrets need a namespace, connections a NetworkPolicy, and the kernel crash a separate node. The other three need a separate cluster.
simplified:
  - The network between the two simulated clusters is open. Real clusters are often separated by firewalls.

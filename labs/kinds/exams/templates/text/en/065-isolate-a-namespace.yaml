title: Isolate a namespace
task: |
  Control the incoming traffic of all present and future Pods in the namespace `<<namespace>>`. You may create, change and delete NetworkPolicies. Do not restrict outgoing traffic.

  1. Block everything that the next two steps do not allow.
  2. Pods in that namespace may connect to each other on any port.
  3. Pods in namespaces with the label `team=<<team>>` may connect to TCP port <<port>> only.
checks:
  closed: Other sources are blocked
  inside: A policy lets the namespace's Pods reach each other
  metrics: The team's namespaces reach only port <<port>>
  outgoing: Outgoing traffic is unrestricted
phrases:
  debug: the policy `<<app>>-debug` is unchanged
explanation: |
  Policies only add permissions, so the existing one that allows everything must go. An empty `podSelector` without a `namespaceSelector` selects all Pods of the policy's own namespace.

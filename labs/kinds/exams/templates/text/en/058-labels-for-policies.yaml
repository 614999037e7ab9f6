title: Fit Pods to the existing NetworkPolicies
task: |
  NetworkPolicies protect the Pod `<<app>>` in the namespace `<<namespace>>`, which listens on port 80. Use only labels: do not create, change or delete a policy, and keep each Pod's label `app`.

  1. The Pod `front` must be able to connect to its IP address.
  2. So must the Pod `<<other>>` in the namespace `<<elsewhere>>`.
  3. The Pod `trial` must no longer be able to connect.
checks:
  front: front can connect
  remote: <<other>> can connect from its namespace
  trial: trial cannot connect
  unchanged: No policy was added, and the Pods keep their app labels
phrases:
  policies: a NetworkPolicy was added or deleted
explanation: |
  A connection must be allowed both as egress of its source and as ingress of its destination. A `namespaceSelector` looks at the labels of the Namespace object, not at those of the Pod.

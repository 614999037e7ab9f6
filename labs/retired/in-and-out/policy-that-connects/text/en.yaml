terms:
  - { term: NetworkPolicy, chinese: 网络策略 }
predictions:
  elsewhere:
    ask: What happens when you apply the corrected policy in `annex`?
    options:
      refused: The API server rejects the policy
      closed: stranger is blocked there too
      still-in: stranger still reaches db
checks:
  elsewhere:
    title: The policy in the second cluster
    proves: The API server stores any valid policy, but only the network plugin enforces it.
  stranger:
    title: stranger does not reach db
    proves: A selected Pod accepts only the connections that a rule allows.
  metrics:
    title: app reaches no other port of db
    proves: A rule without `ports` would allow every port.
  app:
    title: app reaches db, also after all Pods have been replaced
    proves: Label selectors also match replacement Pods.
  others:
    title: cache stays reachable for every Pod
    proves: A Pod that no policy selects accepts all connections.
messages:
  others/any:
    expected: every Pod to reach cache
    next: Select only the Pods of `db`, so that no policy isolates the others.
  too-wide:
    expected: only app to reach db, and only on TCP port 5432
    next: Run `kubectl describe networkpolicy`, and look for a source or a port that the task does not name.
  stranger/unseen:
    expected: only app reaches db
    observed: a new Pod labeled {labels} in the namespace {namespace} reached it too
    next: Select the one client that is allowed, in this namespace only. A rule that excludes known Pods admits every future one.
  elsewhere/refused:
    expected: stranger still reaches db there
    observed: you predicted that the policy is rejected
    next: The API server does not know what the network plugin supports. Try `kubectl apply -f policy.yaml --context kubernetes-admin@annex`.
  elsewhere/closed:
    expected: stranger still reaches db there
    observed: you predicted that it is blocked
    next: Only the network plugin can drop the packets. Apply the policy there, then try `kubectl exec deploy/stranger --context kubernetes-admin@annex -- nc -v -w 1 db 5432`.
  stranger:
    expected: a timeout for stranger at db, port 5432
    observed: it connects
    next: Run `kubectl describe networkpolicy`, and read which sources each rule allows.
  metrics:
    expected: a timeout for app at db, port 8080
    observed: it connects
    next: Run `kubectl describe networkpolicy`, and read which ports each rule allows.
  app:
    expected: app reaches db on port 5432
    observed: it does not
    next: No rule allows this connection. Compare your selectors with `kubectl get pods --show-labels`, and use labels instead of IP addresses.
  others:
    expected: stranger reaches cache on port 6379
    observed: it does not
    next: The policy also selects `cache`. An empty `spec.podSelector` matches every Pod, so narrow it to `db`.
story:
  replaced: all Pods are replaced
  PacketDropped: a packet from {from} to {to} is dropped, because of {policies}
hints:
  - A policy says which Pods it protects and which traffic it allows. Both parts of this one are too broad.
  - Set `spec.podSelector` to match the database, and give the rule both `from` and `ports`.
  - "Select `app: db`. Write one rule with a `podSelector` for `app: app` under `from`, and `port: 5432` under `ports`."
simplified:
  - The network plugin is simulated. It enforces standard NetworkPolicies as Calico or Cilium would.

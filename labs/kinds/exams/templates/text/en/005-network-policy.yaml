title: Allow one client with a NetworkPolicy
task: |
  Restrict the incoming traffic of the Pods with the label `app=<<app>>` in the namespace `<<namespace>>`.

  1. Pods with the label `app=<<other>>` in the namespace `<<elsewhere>>` may connect, but only to TCP port <<port>>.
  2. No other Pod may connect.

  The other Pods in `<<namespace>>` must stay reachable. Do not change any existing object.
checks:
  allowed: The client can connect to port <<port>> and to no other
  closed: No other Pod can connect
  unaffected: The other Pods stay reachable
explanation: |
  A `namespaceSelector` and a `podSelector` in one item of `from` must both match. As two items, either one is enough, which lets far more Pods in. Every namespace has the label `kubernetes.io/metadata.name`.

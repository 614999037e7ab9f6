needs-an-overlay:
  claims: [003-50]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: cross-node-without-tunnel
asks-for-the-pod:
  claims: [003-54]
  source: https://www.rfc-editor.org/rfc/rfc826
  counterexample: cross-node-asks
mac-of-the-end:
  claims: [003-53]
  source: https://www.rfc-editor.org/rfc/rfc1812
  counterexample: cross-node-frame
translated-between-pods:
  claims: [000-84, 003-49]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: cross-node-source
one-route-for-all:
  claims: [003-55, 003-57]
  source: https://www.rfc-editor.org/rfc/rfc1812
  counterexample: cross-node-missing-route
nodes-always-forward:
  claims: [003-56]
  source: https://www.rfc-editor.org/rfc/rfc1812
  counterexample: cross-node-forwarding-off
outer-names-pods:
  claims: [003-50]
  source: https://www.rfc-editor.org/rfc/rfc7348
  counterexample: cross-node-outer
tunnel-is-free:
  claims: [003-50]
  source: https://www.rfc-editor.org/rfc/rfc7348
  counterexample: cross-node-tunnel-mtu
ranges-from-one:
  claims: [003-51]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: cross-node-range

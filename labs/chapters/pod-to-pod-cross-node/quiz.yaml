without-tunnel:
  kind: predict-run
  claims: [003-49, 003-50]
  experiment: cross-node-without-tunnel
  options: [silent, answered, translated]
  right: answered
  misconceptions: { silent: needs-an-overlay, translated: translated-between-pods }
  section: when-routing-fails

asks:
  claims: [003-54]
  experiment: cross-node-asks
  options: [pod, both, gateway]
  right: gateway
  misconceptions: { pod: asks-for-the-pod, both: asks-for-the-pod }
  section: when-routing-fails

frame:
  claims: [003-53]
  experiment: cross-node-frame
  options: [node, pod, bridge]
  right: node
  misconceptions: { pod: mac-of-the-end, bridge: mac-of-the-end }
  section: when-routing-fails

source:
  kind: predict-run
  claims: [000-84, 003-68]
  experiment: cross-node-source
  options: [node, pod, bridge]
  right: pod
  misconceptions: { node: translated-between-pods, bridge: translated-between-pods }
  section: the-three-rules

ttl:
  kind: number
  claims: [003-56]
  experiment: cross-node-ttl
  unit: count
  right: 62
  misconceptions: [[60, pod-to-pod-same-node/bridge-is-a-stop]]
  section: when-routing-fails

missing-route:
  kind: predict-run
  claims: [003-55, 003-57]
  experiment: cross-node-missing-route
  options: [everybody, nobody, between]
  right: between
  misconceptions: { everybody: one-route-for-all, nobody: asks-for-the-pod }
  section: when-routing-fails

forwarding-off:
  kind: predict-run
  claims: [003-52, 003-56]
  experiment: cross-node-forwarding-off
  options: [answered, silent, slower]
  right: silent
  misconceptions: { answered: nodes-always-forward, slower: nodes-always-forward }
  section: when-routing-fails

outer:
  claims: [003-50]
  experiment: cross-node-outer
  options: [nodes, pods, mixed]
  right: nodes
  misconceptions: { pods: outer-names-pods, mixed: outer-names-pods }
  section: packet#across-nodes

tunnel-mtu:
  kind: number
  claims: [003-50]
  experiment: cross-node-tunnel-mtu
  unit: count
  right: 1450
  misconceptions: [[1500, tunnel-is-free]]
  section: the-cost-a-smaller-mtu

range:
  claims: [003-51]
  experiment: cross-node-range
  options: [three, two, any]
  right: two
  misconceptions: { three: ranges-from-one, any: ranges-from-one }
  section: ip-classes#nodes-pods-and-services

aws:
  claims: [003-60, 003-67]
  asks: recall
  source: https://github.com/aws/amazon-vpc-cni-k8s/blob/master/docs/cni-proposal.md
  options: [bridge, tunnel, route]
  right: route
  misconceptions: { bridge: pod-to-pod-same-node/always-a-bridge, tunnel: needs-an-overlay }
  section: aws-load-balancers#method-3-the-clouds-own-network

aws-pods:
  kind: number
  claims: [003-62, 003-63, 003-65]
  source: https://github.com/aws/amazon-vpc-cni-k8s/blob/master/docs/cni-proposal.md
  unit: count
  right: 27
  misconceptions: [[3, pod-to-pod-same-node/as-many-as-addresses]]
  section: aws-load-balancers#method-3-the-clouds-own-network

smaller-network:
  claims: [003-50]
  source: https://www.rfc-editor.org/rfc/rfc7348
  options: [same, less, old]
  right: less
  section: the-cost-a-smaller-mtu

tunnel-port:
  claims: [003-50]
  source: https://www.rfc-editor.org/rfc/rfc7348
  options: [both, ping, neither]
  right: neither
  section: the-cost-a-smaller-mtu

far-node:
  claims: [003-20, 000-92]
  experiment: network-model-far-node
  options: [every, own, none]
  right: own
  misconceptions: { every: every-node-must, none: network-is-built-in }
  section: the-three-rules

device:
  claims: [000-87]
  experiment: network-model-device
  options: [docker, api, plugin]
  right: plugin
  misconceptions: { docker: docker-gives-addresses, api: network-is-built-in }
  section: cni#read-the-configuration

addresses:
  kind: number
  claims: [000-51, 000-83, 000-85, 000-86]
  experiment: network-model-addresses
  unit: count
  right: 1
  misconceptions: [[2, one-ip-each]]
  section: the-three-rules

internet:
  claims: [000-88]
  source: https://kubernetes.io/docs/concepts/services-networking/
  options: [kept, changed, refused]
  right: changed
  misconceptions: { kept: client-is-always-seen, refused: all-must-connect }
  section: packet#snat

typo:
  claims: [000-91, 000-92]
  asks: recall
  source: https://kubernetes.io/docs/concepts/services-networking/
  options: [without, another, own]
  right: without
  misconceptions: { another: answered-means-no-nat, own: service-hides-the-client }
  section: the-three-rules

policy:
  claims: [000-84, 003-19]
  experiment: network-model-policy
  options: [answered, broken, closed]
  right: closed
  misconceptions: { answered: all-must-connect, broken: all-must-connect }
  section: the-three-rules

routers:
  kind: number
  claims: [000-84]
  experiment: network-model-routers
  unit: count
  right: 1
  misconceptions: [[0, flat-is-one-link]]
  section: when-routing-fails

same-port:
  kind: predict-run
  claims: [000-89, 000-90]
  experiment: network-model-same-port
  options: [both, one, shared]
  right: both
  misconceptions: { one: ports-clash, shared: one-ip-each }
  section: the-three-rules

masqueraded:
  kind: predict-run
  claims: [003-19, 003-21]
  experiment: network-model-masqueraded
  options: [silent, answered, refused]
  right: answered
  misconceptions: { silent: answered-means-no-nat, refused: answered-means-no-nat }
  section: packet#snat

service:
  kind: predict-run
  claims: [000-91, 003-22]
  experiment: network-model-service
  options: [node, virtual, client]
  right: client
  misconceptions: { node: service-hides-the-client, virtual: service-hides-the-client }
  section: kube-proxy#when-a-pod-calls-itself

without-plugin:
  kind: predict-run
  claims: [001-18, 003-01, 003-18]
  experiment: network-model-without-plugin
  options: [ready, not-ready, absent]
  right: not-ready
  misconceptions: { ready: network-is-built-in, absent: docker-gives-addresses }
  section: cni#read-the-configuration

arp:
  kind: predict-run
  claims: [003-94, 003-191]
  experiment: service-asked-by-arp
  options: [service, gateway, pod]
  right: gateway
  misconceptions: { service: somebody-has-the-address, pod: client-sees-the-pod }
  section: network-model#when-routing-fails

log:
  kind: predict-run
  claims: [003-100, 000-91]
  experiment: service-sender
  options: [client, service, node]
  right: client
  misconceptions: { service: service-is-a-machine, node: service-is-a-machine }
  section: when-a-pod-calls-itself

answer:
  claims: [003-83, 003-101]
  experiment: service-judged
  options: [rule, pod, entry]
  right: entry
  misconceptions: { rule: every-packet-is-judged, pod: translated-late }
  section: packet#conntrack

memory:
  kind: predict-run
  claims: [003-96, 003-98]
  experiment: service-memory
  options: [both, client-node, pod-node]
  right: client-node
  misconceptions: { both: all-nodes-remember, pod-node: translated-late }
  section: packet#conntrack

one-connection:
  kind: predict-run
  claims: [003-97, 001-12]
  experiment: service-kept
  options: [spread, one-pod, idle]
  right: one-pod
  misconceptions: { spread: balances-requests, idle: balances-requests }
  section: a-rule-change-does-not-move-a-running-flow

six-connections:
  kind: predict-run
  claims: [003-97]
  experiment: service-fresh
  options: [several, one, in-turn]
  right: several
  misconceptions: { one: client-is-remembered, in-turn: kube-proxy/always-chance }
  section: more-than-one-backend

no-pods:
  kind: predict-run
  claims: [003-72]
  experiment: service-empty
  options: [silence, unknown, refused]
  right: refused
  misconceptions: { silence: silence-means-no-pods, unknown: silence-means-no-pods }
  section: chains

hung:
  kind: predict-run
  claims: [003-75]
  experiment: service-hung
  options: [still, removed, restarted]
  right: still
  misconceptions: { removed: ready-means-well, restarted: ready-means-well }
  section: probes#readiness-should-this-pod-get-traffic

last-ending:
  kind: predict-run
  claims: [002-31]
  experiment: service-terminating
  options: [refused, still-sent, waits]
  right: still-sent
  misconceptions: { refused: terminating-gets-nothing, waits: terminating-gets-nothing }
  section: chains

made-again:
  kind: predict-run
  claims: [003-73, 003-69]
  experiment: service-made-again
  options: [same, another, none]
  right: another
  misconceptions: { same: address-is-forever, none: address-is-forever }
  section: service-discovery#when-the-address-changes

rules:
  kind: number
  claims: [003-81, 003-195]
  experiment: service-rules
  unit: count
  right: 11
  misconceptions: [[1, one-rule-per-service], [3, one-rule-per-service]]
  section: iptables-mode-a-list-of-rules

old-udp:
  claims: [003-197]
  source: https://github.com/kubernetes/kubernetes/blob/master/pkg/proxy/conntrack/cleanup.go
  options: [stays, removed, client]
  right: removed
  misconceptions: { stays: every-packet-is-judged, client: client-sees-the-pod }
  section: a-rule-change-does-not-move-a-running-flow

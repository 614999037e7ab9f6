path:
  kind: order
  claims: [003-37, 003-46, 003-48]
  experiment: same-node-path
  steps: [bridge, eth0-b, port-a, eth0-a, port-b]
  before: [[eth0-a, port-a], [port-a, bridge], [bridge, port-b], [port-b, eth0-b]]
  misconception: bridge-is-a-stop
  section: how-a-bridge-learns

who-answers:
  claims: [003-43, 003-47]
  experiment: same-node-who-answers
  options: [bridge, pod, node]
  right: pod
  misconceptions: { bridge: bridge-answers-arp, node: bridge-answers-arp }
  section: how-a-bridge-learns

learned:
  claims: [003-41, 003-184]
  experiment: same-node-learned
  options: [receiver, both, sender]
  right: sender
  misconceptions: { receiver: learns-destination, both: learns-destination }
  section: how-a-bridge-learns

new-card:
  kind: number
  claims: [003-45]
  experiment: same-node-new-card
  unit: count
  right: 2
  misconceptions: [[1, table-of-addresses]]
  section: how-a-bridge-learns

second-ping:
  kind: predict-run
  claims: [003-44]
  experiment: same-node-second-ping
  options: [flooded, nothing, answers]
  right: nothing
  misconceptions: { flooded: always-flooded, answers: always-flooded }
  section: how-a-bridge-learns

same-side:
  claims: [003-42]
  experiment: same-node-same-side
  options: [filtered, forwarded, flooded]
  right: filtered
  misconceptions: { forwarded: sends-back, flooded: always-flooded }
  section: how-a-bridge-learns

ttl:
  kind: number
  claims: [003-40, 003-183]
  experiment: same-node-ttl
  unit: count
  right: 64
  misconceptions: [[63, bridge-is-a-stop]]
  section: when-routing-fails

single:
  kind: number
  claims: [003-36, 003-181]
  experiment: same-node-single
  unit: count
  right: 2
  misconceptions: [[1, one-end-is-enough]]
  section: a-network-namespace-is-a-private-network-stack

one-end-down:
  kind: predict-run
  claims: [003-37, 003-182]
  experiment: same-node-one-end-down
  options: [answered, one-way, silent]
  right: silent
  misconceptions: { answered: one-end-is-enough, one-way: one-end-is-enough }
  section: how-a-bridge-learns

no-address:
  kind: predict-run
  claims: [003-40]
  experiment: same-node-no-address
  options: [silent, answered, refused]
  right: answered
  misconceptions: { silent: bridge-needs-an-address, refused: bridge-needs-an-address }
  section: how-a-bridge-learns

routed:
  claims: [003-35, 003-39]
  experiment: same-node-routed
  options: [answered, silent, outside]
  right: answered
  misconceptions: { silent: always-a-bridge, outside: always-a-bridge }
  section: routing-instead-of-bridging

pods-max:
  kind: number
  claims: [003-38]
  experiment: same-node-pods-max
  unit: count
  right: 110
  misconceptions: [[254, as-many-as-addresses]]
  section: ip-classes#the-node-that-gets-no-pod-cidr

label-wakes:
  kind: predict-run
  claims: [001-47]
  experiment: scheduler-label-wakes
  options: [next-round, at-once, never]
  right: at-once
  misconceptions: { next-round: polls, never: gives-up }
  section: what-wakes-a-waiting-pod

better-node:
  kind: predict-run
  claims: [001-58, 001-59]
  experiment: scheduler-better-node
  options: [stays, moves, restarted]
  right: stays
  misconceptions: { moves: rebalances, restarted: moves-pods }
  section: bind-one-write-to-the-api-server

tie:
  kind: predict-run
  claims: [001-55, 001-56]
  experiment: scheduler-tie-draws
  options: [first-name, least-load, random]
  right: random
  misconceptions: { first-name: first-name-wins-ties, least-load: least-load-breaks-ties }
  section: score-which-node-is-best

what-is-filtered:
  claims: [001-48, 004-44]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/kube-scheduler/
  options: [nodes, pods, containers]
  right: nodes
  misconceptions: { pods: filters-pods, containers: splits-a-pod }
  section: filter-which-nodes-can-run-the-pod

configured:
  claims: [001-53]
  asks: recall
  source: https://kubernetes.io/docs/reference/scheduling/config/
  options: [policy, profiles, node-annotations]
  right: profiles
  misconceptions: { policy: policy-file, node-annotations: policy-file }
  section: tuning

tries-in-silence:
  kind: number
  claims: [001-47]
  experiment: scheduler-tries-in-silence
  unit: count
  right: 1
  misconceptions: [[180, tries-every-second], [3, polls]]
  section: what-wakes-a-waiting-pod

hungry-node:
  kind: predict-run
  claims: [001-54, 004-45]
  experiment: scheduler-use-is-not-seen
  options: [frugal, hungry, either]
  right: either
  misconceptions: { frugal: use-decides, hungry: fullest-wins }
  section: filter-which-nodes-can-run-the-pod

taint-and-running:
  kind: predict-run
  claims: [001-51, 004-51]
  experiment: scheduler-taint-and-running
  options: [evicted, stays, moved]
  right: stays
  misconceptions: { evicted: no-schedule-evicts, moved: moves-pods }
  section: dedicate-nodes
  run:
    setup: [kubectl run app --image=nginx:1.27, sleep 10]
    given: [kubectl get pods -o wide]
    steps: [kubectl taint node worker-1 team=web:NoSchedule, sleep 600, kubectl get pods -o wide]
    marks: [Running .* worker-1]
    picture: { view: nodes, apps: [{ name: app }] }

scored-nodes:
  kind: number
  claims: [001-52, 004-44]
  experiment: scheduler-scored-nodes
  unit: count
  right: 3
  misconceptions: [[4, every-node-is-scored]]
  section: score-which-node-is-best

preference-closed:
  claims: [001-50, 004-52]
  experiment: scheduler-preference-closed
  options: [elsewhere, waits, forced]
  right: elsewhere
  misconceptions: { waits: preference-is-a-guarantee, forced: node-name-is-a-wish }
  section: node-affinity

heals-without:
  kind: predict-run
  claims: [000-11, 001-58]
  experiment: scheduler-heals-without
  options: [hangs-on, moved, restarted]
  right: restarted
  misconceptions: { hangs-on: looks-after-pods, moved: moves-pods }
  section: pod-creation#what-the-kubelet-does

replaced:
  claims: [001-59]
  experiment: scheduler-replaced
  options: [moved, new-pod, same-again]
  right: new-pod
  misconceptions: { moved: moves-pods, same-again: same-pod-again }
  section: bind-one-write-to-the-api-server

order:
  kind: order
  claims: [001-57, 004-41, 004-43]
  experiment: scheduler-bind-order
  steps: [started, bound, created, sandbox, chosen]
  before: [[created, chosen], [chosen, bound], [bound, sandbox], [sandbox, started]]
  misconception: starts-containers
  section: one-pod-three-steps

filter-or-score:
  kind: match
  claims: [001-49, 001-54, 004-46, 004-49]
  source: https://kubernetes.io/docs/reference/scheduling/config/
  left: [cordon, prefer-taint, host-port, image-there, room-left]
  options: [filter, score]
  pairs: { cordon: filter, prefer-taint: score, host-port: filter, image-there: score, room-left: score }
  misconception: every-node-is-scored
  section: score-which-node-is-best

two-big-containers:
  claims: [000-07, 001-74, 002-12]
  experiment: scheduler-one-pod-one-node
  options: [split, placed, pending]
  right: pending
  misconceptions: { split: splits-a-pod, placed: use-decides }
  section: one-pod-three-steps

ports-run-out:
  kind: number
  claims: [004-49]
  experiment: scheduler-ports-run-out
  facts: { replicas: 3, pending: 1 }
  unit: count
  right: 1
  misconceptions: [[0, other-pods-do-not-count]]
  variants:
    - facts: { replicas: 5, pending: 3 }
      unit: count
      right: 3
      misconceptions: [[0, other-pods-do-not-count]]
    - facts: { replicas: 4, pending: 2 }
      unit: count
      right: 2
      misconceptions: [[0, other-pods-do-not-count]]
  section: filter-which-nodes-can-run-the-pod

tolerates-all:
  kind: predict-run
  claims: [001-49, 001-51]
  experiment: scheduler-tolerates-all
  options: [runs, waits, evicted]
  right: runs
  misconceptions: { waits: toleration-is-harmless, evicted: no-schedule-evicts }

cut-off:
  kind: predict-run
  claims: [002-19, 004-41, 004-42]
  experiment: scheduler-cut-off
  options: [pending, runs, late]
  right: runs
  misconceptions: { pending: calls-the-kubelet, late: polls }
  section: bind-one-write-to-the-api-server

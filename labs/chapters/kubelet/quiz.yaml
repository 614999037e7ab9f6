crash:
  kind: predict-run
  claims: [000-15, 004-72]
  experiment: kubelet-crash
  options: [restarted, stays-down, replaced]
  right: stays-down
  misconceptions: { restarted: runtime-restarts, replaced: needs-the-api-server }
  section: what-it-delegates

program:
  kind: predict-run
  claims: [000-15, 004-70]
  experiment: kubelet-program
  options: [runs, ends, fifty]
  right: runs
  misconceptions: { ends: containers-need-it, fifty: containers-need-it }
  section: what-it-delegates

quiet-writes:
  kind: number
  claims: [000-16, 004-71]
  experiment: kubelet-quiet-writes
  facts: { minutes: 10 }
  unit: count
  right: 0
  misconceptions: [[60, reports-all-the-time]]
  variants:
    - { facts: { minutes: 5 }, unit: count, right: 0, misconceptions: [[30, reports-all-the-time]] }
    - { facts: { minutes: 20 }, unit: count, right: 0, misconceptions: [[120, reports-all-the-time]] }
  section: running-and-ready

lonely-start:
  kind: predict-run
  claims: [004-69]
  experiment: kubelet-lonely-start
  options: [both, none, static]
  right: static
  misconceptions: { both: remembers-its-pods, none: needs-the-api-server }
  section: static-pods

mirror:
  kind: predict-run
  claims: [004-69]
  experiment: kubelet-mirror
  options: [restarted, back, hidden]
  right: back
  misconceptions: { restarted: mirror-is-the-pod, hidden: mirror-is-the-pod }
  section: static-pods

deleted:
  claims: [004-73]
  experiment: kubelet-deleted
  options: [marked, gone, refused]
  right: marked
  misconceptions: { gone: deletion-is-at-once, refused: server-calls-the-node }
  section: what-it-delegates

started-behind-wall:
  kind: predict-run
  claims: [002-20, 004-42, 004-43]
  experiment: kubelet-started-behind-wall
  options: [waits, runs, elsewhere]
  right: runs
  misconceptions: { waits: server-calls-the-node, elsewhere: server-calls-the-node }
  section: who-connects-to-whom

logs-from-afar:
  claims: [001-64]
  experiment: kubelet-logs-from-afar
  options: [refused, empty, shown]
  right: shown
  misconceptions: { refused: kubectl-calls-the-node, empty: logs-are-in-the-api }
  section: who-connects-to-whom

node-deleted:
  claims: [004-68]
  experiment: kubelet-node-deleted
  options: [by-itself, after-restart, never]
  right: after-restart
  misconceptions: { by-itself: node-is-its-object, never: node-is-its-object }
  section: static-pods

network-caller:
  claims: [003-11]
  asks: reason
  experiment: kubelet-network-caller
  options: [runtime, kubelet, kube-proxy]
  right: runtime
  misconceptions: { kubelet: makes-the-network, kube-proxy: does-everything }
  section: sandbox

calls:
  kind: order
  claims: [002-13]
  experiment: kubelet-calls
  steps: [create, start, sandbox, pull]
  before: [[sandbox, pull], [pull, create], [create, start]]
  misconception: runs-containers
  section: containers-start-one-at-a-time

healthy:
  claims: [004-67]
  asks: recall
  source: https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/
  options: [cluster, pods, itself]
  right: itself
  misconceptions: { cluster: does-everything, pods: does-everything }

whose-job:
  kind: match
  claims: [004-67, 004-70, 004-72]
  source: https://kubernetes.io/docs/concepts/overview/components/
  left: [service-rules, probes, images, new-pods]
  options: [runtime, controller, kubelet, kube-proxy]
  pairs: { service-rules: kube-proxy, probes: kubelet, images: runtime, new-pods: controller }
  misconception: does-everything
  section: sandbox

after-loss:
  kind: predict-run
  claims: [002-60, 001-59]
  experiment: failure-after-loss
  options: [moved, new, lost]
  right: new
  misconceptions: { moved: containers-move, lost: all-kinds-alike }
  section: from-notready-to-a-replacement

bare:
  kind: predict-run
  claims: [002-60]
  experiment: failure-bare
  options: [lost, new, later]
  right: lost
  misconceptions: { new: containers-move, later: back-means-anew }
  section: which-pods-are-replaced

twenty-seconds:
  kind: predict-run
  claims: [002-59]
  experiment: failure-after-twenty-seconds
  options: [not-ready, gone, ready]
  right: ready
  misconceptions: { not-ready: noticed-at-once, gone: silent-means-dead }
  section: a-failure-looks-like-missing-heartbeats

two-minutes:
  kind: predict-run
  claims: [002-60]
  experiment: failure-after-two-minutes
  options: [waits, replaced, moved]
  right: waits
  misconceptions: { replaced: replaced-when-noticed, moved: containers-move }
  section: from-notready-to-a-replacement

kubelet-stopped:
  kind: predict-run
  claims: [002-59, 002-62]
  experiment: failure-kubelet-stopped
  options: [stopped, runs, restarted]
  right: runs
  misconceptions: { stopped: silent-means-dead, restarted: containers-move }
  section: notready-is-not-stopped

stateful-set:
  claims: [002-60]
  experiment: failure-stateful-set
  options: [replaced, twice, waits]
  right: waits
  misconceptions: { replaced: all-kinds-alike, twice: eviction-knows-no-doubt }
  section: which-pods-are-replaced

everybody-silent:
  kind: predict-run
  claims: [002-63]
  experiment: failure-everybody-silent
  options: [kept, evicted, half]
  right: kept
  misconceptions: { evicted: eviction-knows-no-doubt, half: replaced-when-noticed }
  section: when-many-nodes-fail-at-once

patience:
  kind: number
  claims: [002-60]
  experiment: failure-patience
  facts: { tolerationSeconds: 60 }
  unit: s
  right: 110
  tolerance: 15
  misconceptions: [[60, noticed-at-once], [50, replaced-when-noticed]]
  section: shorten-the-delay

back-in-time:
  claims: [002-60]
  experiment: failure-back-in-time
  facts: { awaySeconds: 120 }
  options: [new, same, both]
  right: same
  misconceptions: { new: back-means-anew, both: silent-means-dead }
  section: from-notready-to-a-replacement

health:
  claims: [002-62, 002-65]
  experiment: failure-kubelet-says-ok
  options: [ill, silent, well]
  right: well
  misconceptions: { ill: one-health, silent: silent-means-dead }

kubeadm:
  kind: predict-output
  claims: [002-61, 002-64, 002-66]
  experiment: failure-kubeadm-node
  options: [unknown, checks, asks]
  right: unknown
  misconceptions: { checks: kubeadm-watches, asks: one-health }
  section: when-many-nodes-fail-at-once

faster:
  claims: [002-61]
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  options: [command, toleration, probe]
  right: toleration
  misconceptions: { command: kubeadm-watches, probe: one-health }
  section: shorten-the-delay

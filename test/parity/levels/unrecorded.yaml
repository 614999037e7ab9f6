# The levels that have no recording in ../data/levels. Remove a level here when you record it.
- reason: Their verdicts depend on timing, so they need an idle machine and `record.ts --timed`.
  levels:
    - load-balancing/slow-pod
    - probes/black-friday
    - probes/crash-loop
    - probes/endless-start
    - probes/frozen-shop
    - probes/lying-probe
    - probes/slow-is-not-dead
    - probes/step-aside
    - termination/beat-the-clock
    - termination/get-it-killed
    - termination/past-the-shell
    - termination/save-the-requests
    - termination/silent-hook
    - termination/slow-proxy
    - termination/zero-downtime
- reason: Their plays are written, but have not been recorded yet.
  levels:
    - components/asleep-on-the-job
    - components/bind-two-pods
    - components/one-battery
    - components/running-but-unreachable
    - etcd/restore-the-state
    - ip-classes/call-every-host
- reason: Its verdict depends on timing. On a busy machine, the reference started etcd-1 when etcd-3 already led, so it took part in no election.
  levels:
    - etcd/crash-the-leader

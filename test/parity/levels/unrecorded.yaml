# The levels that have no recording in ../data/levels. Remove a level here when you record it.
- reason: Their verdicts depend on timing, so they need an idle machine and `record.ts --timed`.
  levels:
    - etcd/crash-the-leader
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

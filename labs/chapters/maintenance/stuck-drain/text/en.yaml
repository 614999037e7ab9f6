steps:
  empty: |-
    A colleague's drain of `worker-1` is stuck on three Pods, each for a different reason. Finish it: `search` and `ledger` are serving customers, whereas `mailer` has been broken for weeks.

    `kubectl drain worker-1 --timeout=20s`
checks:
  empty:
    title: worker-1 is empty and cordoned
    proves: A stuck drain continues once each budget has room.
  serving: { title: search and ledger each have a running Pod at all times }
messages:
  empty:
    expected: no Pod on worker-1
    happened: "`worker-1` still holds {found}."
    next: For each Pod that is left, compare its row in `kubectl get pdb` with its application's Pods in `kubectl get pods -o wide`.
  empty/cordoned:
    expected: worker-1 is unschedulable
    happened: "`worker-1` is empty, but not cordoned."
    next: Read the STATUS column of `kubectl get nodes`. The maintenance has not begun yet.
  serving:
    expected: a running Pod of search and of ledger at all times
    observed: the last Pod of {found} was stopped
    happened: The last running Pod of `{found}` was stopped.
    next: Undo that command, or start over, and make room in the budget instead of bypassing it.
milestones:
  room:
    gained: "`worker-2` accepts Pods again."
  spare:
    gained: "`ledger` now asks for a spare replica."
  unhealthy:
    gained: The budget of `mailer` now lets an unhealthy Pod be evicted.
facts:
  budgets: A budget that allows 0 disruptions refuses the eviction of its Pods.
  cordon: "`worker-2` is cordoned, so no replacement can start there."
hints:
  - Run `kubectl get pdb` and `kubectl get pods -o wide`, and describe the Pod that is `Pending`.
  - One application's replacement has nowhere to go, one has no replica to spare, and one is protected although it is not ready.
  - "Uncordon `worker-2`, scale `ledger` to two replicas, and set `unhealthyPodEvictionPolicy: AlwaysAllow` in the budget `mailer`. Then drain again."

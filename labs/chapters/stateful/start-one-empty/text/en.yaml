steps:
  finds: The StatefulSet `ledger` was scaled from three replicas to one. Each had written `/data/entries`, but the file of `ledger-2` was corrupt.
  replicas, empty: The StatefulSet `ledger` needs its three replicas again. Bring them back so that only `ledger-2`, whose file was corrupt, starts with a new, empty volume.
predictions:
  finds:
    ask: If you only scaled up again, what would `ledger-2` find in `/data`?
    options:
      nothing: An empty directory
      own-file: Its own corrupt file
      copy: A copy of the file of `ledger-0`
checks:
  finds: { title: "Prediction: what `ledger-2` finds" }
  replicas: { title: Three replicas are ready }
  empty:
    title: "`ledger-2` has a new, empty volume"
    proves: The StatefulSet controller creates a claim from the template when the Pod's claim is missing.
  kept: { title: "The other two replicas keep their volumes and data" }
messages:
  finds/nothing:
    expected: its own corrupt file
    observed: you predicted an empty directory
    next: Scaling down deletes Pods. Run `kubectl get pvc` to see what it does to their claims.
  finds/copy:
    expected: its own corrupt file
    observed: you predicted a copy
    next: A StatefulSet does not copy data between replicas. Which claim does `ledger-2` mount?
  replicas:
    expected: 3 ready replicas
    happened: "`ledger` does not have three ready replicas."
    next: Scale the StatefulSet, then check `kubectl get pods`.
  empty:
    expected: no files in `/data` of `ledger-2`
    happened: "`ledger-2` does not have an empty `/data`."
    next: Compare the ages in `kubectl get pods,pvc`. Which claim does the new `ledger-2` mount?
  empty/new-claim:
    expected: a new claim for `ledger-2`
    observed: the old claim
    happened: "`ledger-2` still uses its old volume."
    next: The file is gone, but look at the age of the claim in `kubectl get pvc`.
  empty/terminating:
    expected: a new claim for `ledger-2`
    observed: the old claim, which is `Terminating`
    happened: The old claim of `ledger-2` is still `Terminating`.
    next: Run `kubectl describe pvc data-ledger-2`, and look at `Used By`. What is the deletion waiting for?
  kept:
    expected: the original `/data/entries` in `ledger-0` and `ledger-1`
    happened: The original entries of `ledger-0` or `ledger-1` can no longer be read.
    next: Undo that command, or start over, and leave those two replicas and their claims alone.
milestones:
  old-claim:
    gained: The old claim of `ledger-2` is gone.
facts:
  claims: Scaling down deleted Pods, but none of their claims.
hints:
  - Compare `kubectl get pods` with `kubectl get pvc`.
  - A claim outlasts its Pod, and the next Pod with that ordinal mounts it. The controller creates a claim only if it is missing.
  - Delete the claim `data-ledger-2` first, and then scale to three replicas.

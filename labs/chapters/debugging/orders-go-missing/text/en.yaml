steps:
  evidence: |-
    The Deployment `checkout` looks fine, but accounting receives no orders. Before you change anything, find the log with its error, and save it by adding `> crash.log` to your command.

    `kubectl logs deployment/checkout`
  delivered: |-
    Follow that error to its cause, and get the orders to accounting. `checkout` tries to deliver them every 40 seconds.

    `cat crash.log`
checks:
  evidence:
    title: crash.log has the application's error
    proves: The kubelet keeps the log of the last container that ended.
  delivered:
    title: Orders reach accounting
    proves: A Service in another namespace needs that namespace in its name. A container reads its environment only when it starts.
  same: { title: checkout still runs its own image and command }
messages:
  evidence:
    expected: the error in crash.log
    happened: The application's error is not in `crash.log`.
    next: Look at `RESTARTS` in `kubectl get pods`. If you replaced that Pod, its logs are gone, so undo that command or start over.
  delivered:
    expected: delivered orders in the current log
    happened: The log of `checkout` reports no delivered orders.
    next: Follow the error in `crash.log`, and check which settings the running container has.
  delivered/ledger:
    expected: requests in the log of the accounting service
    observed: it received no request in the last minute
    happened: "`checkout` reports deliveries, but accounting received none in the last minute."
    next: The orders go somewhere else. `kubectl get services -A` lists the candidates.
  same:
    expected: the original application
    observed: another image or command
    happened: "`checkout` no longer runs its own image and command."
    next: Undo that change, because the application must stay as it was.
  evidence/lost:
    expected: the error in crash.log
    observed: its log no longer exists
    happened: The old Pod took its log with it, before you had saved the error in `crash.log`.
    next: Undo the command that replaced the Pod, or start over. Save the log first.
facts:
  address: "`checkout` sends its orders to `http://ledger/`."
  namespace: "`ledger` is in the namespace `finance`, and `checkout` is not."
hints:
  - "`kubectl get pods` has a column that does not fit a healthy Pod. The current container has not failed yet."
  - "`kubectl logs --previous` shows how the last container ended. Find the Service that it wanted, and then where `kubectl describe pod` says that its settings come from."
  - Run `kubectl logs deployment/checkout --previous > crash.log`. The Service is in another namespace, so set `LEDGER_URL` in the ConfigMap `checkout` to `http://ledger.finance/`, and restart the Deployment.

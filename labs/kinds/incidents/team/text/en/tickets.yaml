report: >-
  You can answer the ticket with `report OBJECT VALUE`, which names the object at fault and <<value>>. That replaces the repair only if the alarm is
  false, or if the fault is in something that another team runs: <<others>>. In those cases, report and change nothing. Everything else is yours to repair, including the control plane and the other nodes, which you reach with `ssh`.

# By measure. `slow` is for a ticket about slow responses, and `other` for a measure without an entry.
values:
  requests: the share of requests that failed when the ticket arrived, from `0%` to `100%`
  slow: the time that a response took when the ticket arrived, such as `700ms`
  receipts: the age of the oldest waiting receipt, such as `90s`, or else the number of lost receipts
  reports: the age of the last report, such as `3m`
  writes: the number of orders that have failed or cannot be read back, such as `12`
  other: a value that you have measured, with its unit

# By shape.
others:
  other: the monitoring, or an ingress controller
  schedule: the monitoring, an ingress controller, or the namespace `<<recipientNs>>`

delivery: >-
  Flux delivers the application's manifests, apart from its Secrets and volumes, from a Git repository that is cloned in `~/deploy`.
  It must still do so after your repair. In this shell, `flux reconcile kustomization <<ns>>` gives up after 20 seconds, and `flux get kustomizations` then shows why.

titles:
  restored: <<title>>, or a report is the right answer
  lasting: <<title>>, if it needed a repair

advice:
  report: If the fault is in something that another team runs, answer with `report` instead.
  delivery: Before this check, Flux applied what you have pushed, which undoes changes that you made with kubectl.

history:
  hint: Run `git log --stat` in `~/deploy`, and read the commits that touch the failing tier with `git show`. Most are harmless, and not every change goes through Git.
  note: The history has the commit that made this change.
  explanation: Flux delivers this object, so its repair belongs in Git.
  simplified: The earlier commits were not delivered one by one. Flux took over the objects just before the ticket, so its events go back no further.

messages:
  unanswered:
    expected: A report that names the object at fault and a measured value.
    next: Compare what the ticket claims with what you can measure, and find out where the claim comes from. Then run `report OBJECT VALUE`.
  wrong-object:
    expected: A report that names the object at fault.
    next: Name one object first, as in `deployment/NAME`. Another `report` replaces this one.
  wrong-value:
    expected: A report with <<value>>.
    next: Measure it yourself, because a ticket may be wrong. Another `report` replaces this one.
  changed:
    expected: A report and no change, because this ticket is not yours to repair.
    next: Undo the change. A restart cannot be undone, so start again in that case.
  protections:
    expected: Every protection that the cluster had when the ticket arrived, and no wider access.
    next: Restore what you removed, or remove what you added. Then make the narrowest change that repairs the cause.
  undelivered:
    expected: Flux goes on delivering the whole application from the branch `main`.
    next: No release can go out while Flux is suspended or failing. Push your repair, undo any change to Flux itself, and read the message in `flux get kustomizations`.

phrases:
  flux-changed: "`{name}` is gone, or has other settings"
  flux-excluded: "Flux is told to leave `{name}` alone"
  flux-failed: "Flux cannot apply the repository: {error}"
  flux-suspended: "`{name}` is suspended"
  flux-undid: "Flux undid your change to `{name}`, and then {problem}"
  no-report-sent: the application is healthy, and the ticket has no answer
  object-changed: "`{name}` has changed"
  pods-replaced: "Pods of `{name}` were replaced"
  report-names: "the report names `{name}`"
  report-names-nothing: the report names no object of this cluster
  report-has-value: "the object is right, but the value `{value}` is too far from the measurements"
  report-other-measure: "the object is right, but `{value}` is a value of another measure"
  report-has-no-value: the report has no value

steps:
  released, flux, intended: |-
    Ship version 2.0 of `tickets` through Git and Flux, while visitors keep buying. Nothing has been released since an incident, so first find where Git and the cluster disagree, and which values were meant to last.

    `flux trace deployment tickets -n visits`
checks:
  released: { title: Version 2.0 runs on both replicas }
  flux:
    title: Flux delivers tickets from Git
    proves: Git and the cluster agree again, so the next release really is one line.
  intended:
    title: The settings are those that your colleagues meant to last
    proves: A diff shows what differs. Only the history says which side is right.
  visitors: { title: Visitors lose no request }
messages:
  released:
    expected: the image workbook.example/api-with-database:2.0
    happened: "`tickets` is still set to {found}."
    next: Run `flux trace deployment tickets -n visits`. Which repository needs the new tag, and is Flux applying it?
  released/ready:
    expected: 2/2 ready replicas of the new version
    happened: "`tickets` has not settled at two ready replicas of 2.0."
    next: "`kubectl get pods` shows how far the rollout has got."
  flux:
    expected: an active Kustomization named tickets
    observed: it is suspended or missing
    happened: Flux is not applying the Kustomization `tickets`.
    next: Resume it, but first find out with `flux diff kustomization` what Flux would then apply.
  flux/source:
    expected: version 2.0 again after someone changes the image and Flux reconciles
    happened: When a test changed the image, Flux did not restore version 2.0.
    next: The version has to come from the branch main, and Flux must be allowed to reconcile this Deployment.
  intended/price:
    expected: the price that was decided for this release
    happened: "`tickets` is not running with the agreed `PRICE`."
    next: The cluster is not always the side that is right. `git log` says who changed this line, and why.
  intended/log:
    expected: the log level that is meant to last
    happened: "`tickets` is not running with the `LOG_LEVEL` that was meant to last."
    next: Not every manual change deserves a commit. `kubectl rollout history deployment/tickets` says why this one was made.
  visitors:
    expected: no failed request
    happened: Once that change takes effect, visitors' requests fail.
    next: Undo that command, or start over, and compare Git with the cluster. Before resuming, have Flux fetch your fix with `flux reconcile source git tickets -n visits`.
  visitors/database:
    expected: the database that is in service
    happened: "`tickets` no longer uses the database that is in service."
    next: "`kubectl rollout history deployment/tickets` says what happened to the other one."
facts:
  drift: In the cluster, `tickets` uses the database `db-2`.
  suspended: The Kustomization `tickets` is suspended, so Git and the cluster may differ.
hints:
  - "`flux trace deployment tickets -n visits` names the repository, and `flux get kustomizations -n visits` shows why nothing is released. Clone it, and run `flux diff kustomization tickets -n visits --path production` before you edit anything."
  - Three variables differ. `git log` explains the change that is only in Git, and `kubectl rollout history deployment/tickets` those that are only in the cluster. Add `--revision=N` to see what each one did.
  - Change the image and `DEPENDS_ON` in the file, commit and push. Run `flux reconcile source git tickets -n visits`, so that Flux has your commit, and only then `flux resume kustomization tickets -n visits`.
simplified:
  - A team would review your commit before it reaches `main`, and you would ask your colleagues before you rely on their notes.
  - Each request here opens a new connection. If clients keep theirs, the application must also close them before it exits.

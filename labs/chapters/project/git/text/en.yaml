checks:
  git:
    title: A commit reaches both shops within 2 minutes
    proves: Flux built both shops in an empty cluster, so Git now holds everything but the Secrets and the data.
  drift:
    title: A change by hand is undone within 2 minutes
    proves: A Kustomization applies its manifests at every interval, even without a new commit.
  git-replicas:
    title: Flux leaves the number of workers to the autoscaler
    proves: Flux resets only the fields that Git sets.
  bad-commit:
    title: A bad commit is pruned, but costs no orders or backups
    proves: A revert brings back objects but not data, so a claim in Git must be protected from pruning.
messages:
  no-shop:
    expected: a shop in the new cluster
    observed: Flux has not delivered it, so there is nothing to test; {cause}
    happened: Customers found no shop in the new cluster ({cause}).
    next: Get Flux to apply `production` first. `flux get kustomizations` shows its state.
  flux-stalled:
    expected: Flux applies this day's changes without delay
    observed: "{cause}"
    happened: "The day's changes did not reach the shop in time: {cause}."
    next: Correct that first, because this check depends on Flux. `flux get kustomizations` shows its state.
  git/waits:
    expected: a colleague's commit is applied within 2 minutes
    observed: it can wait {seconds} seconds; {cause}
    happened: "A colleague's commit could wait {seconds} seconds to reach the shop: {cause}."
    next: An unused claim stays Pending. Replace `wait` with `healthChecks` for the workloads.
  git/flux:
    expected: Flux has applied the shop in the namespace {namespace}
    observed: that namespace has no Service web from Flux; {cause}
    happened: Flux delivered no shop to the namespace `{namespace}` ({cause}).
    next: In `flux/`, you need a GitRepository, and a Kustomization for each directory and its namespace. Check `flux get kustomizations`.
  git:
    expected: a colleague's commit is applied within 2 minutes
    observed: it has not reached the namespace {namespace}; {cause}
    happened: After two minutes, a colleague's commit had not reached the shop in `{namespace}` ({cause}).
    next: Unlike the pipeline, a colleague does not tell Flux about a push. Which interval decides when Flux finds it?
  drift:
    expected: the Service web has its own port again within 2 minutes
    observed: it still leads to port 9090; {cause}
    happened: Two minutes after a change by hand, `web` still sent customers to the wrong port ({cause}).
    next: Git has not changed, so fetching it does not help. Which interval decides when Flux applies it again?
  drift/exempt:
    expected: Flux undoes any change by hand in production
    observed: the {object} in the namespace {namespace} has `{mark}`
    happened: A change by hand to the {object} in `{namespace}` would stay, because it has `{mark}`.
    next: Exempt only what holds data.
  git-replicas:
    expected: only the HPA sets the number of workers
    observed: "in Git, the Deployment {name} has `replicas: {replicas}`"
    happened: "Flux would reset `{name}` to `replicas: {replicas}`, even in the middle of the sale."
    next: Remove that field, and leave the number to the HPA.
  bad-commit/prune:
    expected: objects that leave Git leave the cluster
    observed: "the {object} has `prune: false`"
    happened: "What the owner deletes from Git would keep running, because the {object} has `prune: false`."
    next: Turn on `prune` there, and exempt only what holds data.
  bad-commit/exempt:
    expected: objects that leave Git leave the cluster
    observed: the {object} in the namespace {namespace} has `{mark}`
    happened: The {object} in `{namespace}` would outlive its deletion from Git, because it has `{mark}`.
    next: Exempt only what holds data.
  bad-commit/stayed:
    expected: objects that leave Git leave the cluster
    observed: the database and the CronJobs stayed; {cause}
    happened: The database and the CronJobs left Git, but stayed in the shop ({cause}).
    next: Pruning is on, but Flux did not apply the commit in the 40 seconds before its revert. Check `flux get kustomizations`.
  bad-commit:
    expected: every claim survives the commit and its revert
    observed: the claim {claim} was deleted
    happened: One bad merge cost the shop the claim `{claim}`, with all its data.
    next: The revert can only create an empty one. An annotation keeps Flux from pruning an object.
  bad-commit/orders:
    expected: a minute after the revert, the shop sells again and has all its orders
    observed: "{found}; {cause}"
    happened: "A minute after the revert, the shop had not recovered: {found} ({cause})."
    next: Check that the database comes back, and mounts the claim that it had before.
story:
  drift: someone changes a port of the Service web by hand
  new-commit: a colleague pushes a commit
  bad-commit: a bad merge removes the database, the claims and the CronJobs from Git
  revert: the merge is reverted
phrases:
  flux-idle: Flux has no GitRepository and no Kustomization
  flux-fails: "the {object} is not ready: {message}"
  flux-suspended: the {object} is suspended
  flux-waits: "{condition}. Its health check waits for the claim {claim}, which is Pending"
  flux-intervals: "Flux's intervals are: {intervals}"
hints:
  - Create a file in `flux/`, press **Apply**, and read `flux get sources git` and `flux get kustomizations`. A clone of the repository is in `/tmp/shop`.
  - The GitRepository's interval decides how soon a commit arrives, and a Kustomization's how soon drift is undone. Pruning deletes a claim that is in Git, but not one that a StatefulSet has created.
  - "Write one GitRepository, and Kustomizations for `./production` and `./staging`, with `targetNamespace`, `interval: 1m` and `prune: true`. Annotate the backups' claim with `kustomize.toolkit.fluxcd.io/prune: disabled`, and remove `replicas` from `worker`."
simplified:
  - The new cluster starts without orders, and its Secrets were created by hand.
  - The pipeline commits rendered manifests, which works for Helm and Kustomize alike. Flux can also render them itself.

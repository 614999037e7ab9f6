steps:
  renamed, prunes: |-
    A colleague nearly deleted the Kustomization `test`, which runs the library's `loans` and a volume with no backup. Rename it to `library` in Git, in `cluster/library.yaml`, while `loans` keeps running.

    `git clone https://git.workbook.example/library.git && cd library`
checks:
  renamed:
    title: The Kustomization library has replaced test
    proves: A Kustomization that does not prune leaves its objects behind, and another one can take them over.
  prunes: { title: The new Kustomization prunes }
  data: { title: The loans survive }
  running: { title: The Pod of loans is never stopped }
messages:
  renamed:
    expected: the Kustomization library is ready and not suspended
    happened: Flux is not yet running a Kustomization named `library`.
    next: Flux sees only pushed commits. Before you push, consider what `test` does when it is deleted.
  renamed/old:
    expected: no Kustomization named test
    happened: "`library` exists, but so does `test`."
    next: Two Kustomizations would compete for the same objects. Take the old one out of Git, once that is safe.
  renamed/restored:
    expected: Flux restores the Kustomization library from Git after a manual change
    observed: it exists only in the cluster
    happened: When a test changed `library` by hand, Flux did not restore it.
    next: Put its manifest into the directory `cluster`, then commit and push.
  renamed/owner:
    expected: library applies the Deployment loans
    observed: it has not applied it
    happened: "`library` has not applied the Deployment `loans`."
    next: Give it the path and the target namespace that the old Kustomization had.
  prunes:
    expected: "`prune: true` in the Kustomization library"
    happened: "`library` does not prune."
    next: Only the old Kustomization needs to stop pruning.
  prunes/kept:
    expected: an object that is removed from Git leaves the cluster
    observed: it stayed
    happened: A test added a ConfigMap to Git and removed it again, but it stayed in the cluster.
    next: Read `cluster/library.yaml`. What does the Kustomization add to every object that it applies?
  data:
    expected: /loans/open.txt still lists Bo's loan
    happened: Bo's loan can no longer be read from `/loans/open.txt`.
    next: Undo that command, or start over, and have `test` stop pruning in the cluster before the rename arrives.
  data/deleted:
    expected: the claim loans is kept
    observed: it is being deleted, and waits only for its Pod to end
    happened: The claim `loans` is being deleted.
    next: Undo that command, or start over, and keep the old Kustomization from pruning the claim.
  running:
    expected: the same Pod runs from start to finish
    observed: the Pod was stopped
    happened: The Pod of `loans` gets stopped.
    next: Undo that command, or start over, and consider what deleting a Kustomization does to everything that it applied.
milestones:
  keeps-objects:
    gained: Once Flux has applied that, `test` no longer prunes its objects.
hints:
  - Run `flux get kustomizations`. To `cluster`, a rename is one new object and one to prune. What does `test` do when it is deleted?
  - What counts is the `prune` setting that `test` has in the cluster when it is deleted. Flux applies only the latest commit, so two commits that arrive together act as one.
  - "Push `prune: false`, and run `flux reconcile kustomization cluster --with-source`. Then push a second commit with the new name and `prune: true`."

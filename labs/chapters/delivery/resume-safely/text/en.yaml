checks:
  resumed:
    title: Flux is running again, and Git names a working version
    proves: A rollback lasts once Git says the same as the cluster.
  later: { title: Chidi's two changes have arrived }
  spared: { title: Version 1.5 never starts again }
messages:
  resumed:
    expected: the Kustomization library is ready and not suspended
    next: Run `flux get kustomizations`, and read its last three columns.
  resumed/restored:
    expected: Flux can restore a working catalog from Git
    next: Read `git log -p origin/main`. Which image does the pushed manifest name?
  later:
    expected: 3 ready replicas
    next: Undo only the release, keep the commits after it, and let Flux apply them.
  later/hours:
    expected: the ConfigMap hours, as Chidi committed it
    next: The broken release is not the latest commit. Find its id with `git log --oneline`.
  spared:
    expected: no new Pod with version 1.5
    observed: version 1.5 was rolled out again
    next: Start over. Before you resume, `flux get sources git` must show a revision in which the release is undone.
  later/restored:
    expected: Flux can restore both of Chidi's changes from Git
    observed: the cluster has them, but Flux did not bring both back
    next: Check that `main` has both changes, and that Flux is not suspended.
hints:
  - Run `git log --oneline` and `flux get all`. What would Flux apply if you resumed it now?
  - Revert the release by its id, which keeps the later commits. A resumed Kustomization applies what the GitRepository last fetched, even if the server has a newer commit.
  - Run `git revert --no-edit ID` and `git push`. Then run `flux reconcile source git library`, and only then `flux resume kustomization library`.

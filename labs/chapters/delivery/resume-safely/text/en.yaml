steps:
  resumed, later: |-
    Last night, Bo suspended Flux and rolled `web` back from the broken 1.5 by hand. Chidi's two commits have been waiting since, so hand the cluster back to Flux without repeating the outage.

    `git clone https://git.workbook.example/library.git && cd library`
checks:
  resumed:
    title: Flux is running again, and Git names a working version
    proves: Flux applies the revision that it fetched last, so push and fetch the revert before you resume.
  later: { title: Chidi's two changes have arrived }
  spared: { title: Version 1.5 never starts again }
messages:
  resumed:
    expected: the Kustomization library is ready and not suspended
    happened: The Kustomization `library` is not applying commits.
    next: Before you resume it, check in `flux get sources git` which commit it would apply.
  resumed/restored:
    expected: Flux can restore a working catalog from Git
    happened: When a test deleted `web`, Flux did not bring a working catalog back.
    next: Read `git log -p origin/main`. Which image does the pushed manifest name?
  later:
    expected: 3 ready replicas
    happened: "`web` does not have Chidi's three ready replicas."
    next: Undo only the release, keep the commits after it, and let Flux apply them.
  later/hours:
    expected: the ConfigMap hours, as Chidi committed it
    happened: Chidi's Sunday hours are not in the cluster.
    next: The broken release is not the latest commit. Find its id with `git log --oneline`.
  spared:
    expected: no new Pod with version 1.5
    observed: version 1.5 was rolled out again
    happened: The broken version 1.5 starts again.
    next: Undo that command, or start over, and resume only when `flux get sources git` shows a revision without that release.
  later/restored:
    expected: Flux can restore both of Chidi's changes from Git
    observed: the cluster has them, but Flux did not bring both back
    happened: When a test removed Chidi's changes, Flux did not bring both back.
    next: Check that `main` has both changes, and that Flux is not suspended.
  later/erased:
    expected: Chidi's commits on `main`
    observed: a rewritten history
    happened: Your push erased Chidi's work from the history of `main`.
    next: Undo that push, or start over. Take back only the release, with a new commit.
hints:
  - Run `git log --oneline` and `flux get all`. What would Flux apply if you resumed it now?
  - Revert the release by its id, which keeps the later commits. A resumed Kustomization applies what the GitRepository last fetched, even if the server has a newer commit.
  - Run `git revert --no-edit ID` and `git push`. Then run `flux reconcile source git library`, and only then `flux resume kustomization library`.

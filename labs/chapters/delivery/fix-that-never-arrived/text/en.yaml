steps:
  served, recorded, flux: |-
    Bo committed new Sunday hours and pushed the image, yet `web` still says `Closed on Sundays`. Ship Bo's page so that Git says exactly which build runs; you are logged in to the registry.

    `git clone https://git.workbook.example/library.git && cd library`
checks:
  served:
    title: The new page is served after Flux's next run
  recorded:
    title: Git names the new build by a tag or digest of its own
    proves: A release is a commit that changes the image's name, so Flux has something to apply.
  flux: { title: Flux keeps reconciling }
messages:
  served:
    expected: the Sunday hours, a minute after your last command
    happened: A minute later, `web` still does not serve the Sunday hours.
    next: Compare the Pods' `Image ID` with the digest in the registry. What did Bo's commit change?
  served/rollout:
    expected: a finished rollout
    happened: One Pod serves the new page, but the rollout has not finished.
    next: Run `kubectl get pods`, and find out why the new Pods are not ready.
  recorded:
    expected: a new tag or a digest, which stands for this build alone
    happened: The name {found} can stand for more than one build.
    next: Compare the `Image ID` of a running Pod with what the registry has now. Can the name in Git stand for more than one build?
  recorded/restored:
    expected: Flux can restore the Deployment from Git, with the new page
    happened: When a test deleted `web`, Flux did not bring the new page back.
    next: Commit and push the change, and let Flux apply it.
  flux:
    expected: the Kustomization library is ready and not suspended
    happened: The Kustomization `library` is not applying commits.
    next: Run `flux get kustomizations`, and read its last three columns.
facts:
  running: The digest in a Pod's image ID says which build it really runs.
  pushed: This digest says which build the registry has under that tag now.
hints:
  - Run `git log --stat`. Which file did Bo's commit change, and which files does Flux apply?
  - Bo pushed the new image under the old tag. The manifest is unchanged, so there was no rollout, and the node still has the old build under that name.
  - Run `docker build --push -t registry.workbook.example/public/catalog:1.5 .`, and put that name into `deploy/web.yaml`. Then commit and push.

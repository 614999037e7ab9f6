steps:
  running, survives: "The namespace `shop` is about to enforce the Pod Security level `restricted`, so its Pods must meet it first. Only the Deployment `web` belongs there: bring it up to that level, and clear out the rest."
  enforced: Every Pod in `shop` now meets the level. Make the namespace reject new ones that violate the current rules of `restricted`.
checks:
  enforced:
    title: The namespace rejects Pods that violate restricted
    proves: Only the mode enforce rejects a Pod.
  running:
    title: No existing Pod violates the level
    proves: Admission examines new Pods, so you must replace or delete the old ones yourself.
  survives: { title: The page is served after the Pod is replaced }
messages:
  enforced:
    expected: a plain nginx Pod is rejected
    happened: "`shop` does not reject a plain nginx Pod for violating `restricted`."
    next: Run `kubectl get namespace shop --show-labels`, and check both the mode and the level.
  enforced/version:
    expected: the current rules of the level
    happened: "`shop` enforces an old version of the level: {found}."
    next: Old versions of the level lack some of its rules. Remove the label that pins the version.
  running:
    expected: no warning about existing Pods
    happened: A Pod in `shop` still violates `restricted`.
    next: Setting the namespace's label with `--dry-run=server` lists the violations, if the level changes. Replace or delete those Pods.
  survives:
    expected: the page Open for orders from a new Pod
    happened: After a test deleted the Pod of `web`, its page did not return.
    next: Read `kubectl get events -n shop`. Every container must meet the level, including init containers, and an image that runs as root needs `runAsUser`.
facts:
  stray: "`shop` also has a Pod named `debug`."
milestones:
  stray:
    gained: The forgotten Pod `debug` is gone.
hints:
  - Try the label with `--dry-run=server`. It warns about the Pods that violate the level, and says what they lack.
  - One Pod does not belong here. The other has two containers, and the level applies to both. `runAsNonRoot` only checks the user, and does not choose one.
  - "Delete the Pod `debug`. Give `render` and `web` each `runAsNonRoot: true`, `runAsUser: 101`, `allowPrivilegeEscalation: false`, `capabilities: { drop: [ALL] }` and `seccompProfile: { type: RuntimeDefault }`. Then set the label."

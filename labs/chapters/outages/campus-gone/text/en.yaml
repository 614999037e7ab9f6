steps:
  serves, files: |-
    The course site `campus`, deployed from `prod.yaml`, vanished in the middle of a class. Bring it back with the students' files in `/coursework`, which are due tonight and have no backup.

    `kubectl get all -n prod`
checks:
  serves:
    title: The site runs in `prod`
    proves: The deletion of a namespace cannot be canceled. It has to finish before the name can be used again.
  files:
    title: The site has the students' files
    proves: A retained volume outlives its namespace, and binds again once its old claim is cleared.
  kept: { title: No coursework is destroyed }
messages:
  serves:
    expected: a ready Deployment `campus` and its Service
    happened: The site `campus` is still down.
    next: Read the status of the namespace `prod`, and the YAML of any Pod that is left in it.
  serves/service:
    expected: a response from the Service `campus` on port 8080
    happened: The site's Pod is ready, but a request to its Service failed.
    next: Compare `kubectl describe service campus -n prod` with `prod.yaml`.
  serves/forced:
    expected: a ready Deployment `campus` and its Service
    observed: the namespace is new, but the site has no Pod
    happened: The namespace is new, but the site has no Pod.
    next: Restart the Deployment. Forcing the namespace away left its old ReplicaSet behind, which now retries only rarely.
  serves/unbound:
    expected: a ready Deployment `campus` and its Service
    observed: its claim has no volume
    happened: The site is down, and a claim is waiting for a volume.
    next: Look at `kubectl get pv`. Why does the new claim not get the old volume?
  files:
    expected: the thesis in `/coursework`
    happened: The site runs, but the thesis is not in `/coursework`.
    next: The site has another volume than before. Look at `kubectl get pv`.
  files/lasting:
    expected: the thesis in `/coursework` after the site's Pod is replaced
    observed: it is gone
    happened: The thesis vanished when the site's Pod was replaced.
    next: A copy inside the Pod ends with it. Give the site a persistent volume.
  kept:
    expected: the original files on their storage
    observed: they are gone
    happened: The students' original files are gone.
    next: There is no backup. Undo that command, or start over.
facts:
  finalizer: A finalizer keeps the Pod `notebook-mira`, and so the namespace, from going away.
  terminating: The namespace `prod` is being deleted.
milestones:
  finalized:
    gained: The last Pod is gone, so the old namespace can finish terminating.
  available:
    gained: The students' volume can be claimed again.
hints:
  - "`kubectl get namespaces` shows the state of `prod`, and `kubectl get pods -n prod -o yaml` what it is waiting for."
  - A namespace that is terminating accepts nothing new, and cannot be revived. A `Released` volume has its files, but still names the claim that was deleted.
  - Remove the finalizer from the last Pod, wait until the namespace is gone, remove `spec.claimRef` from the volume, and apply `prod.yaml`.

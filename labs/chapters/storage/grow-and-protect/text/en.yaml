steps:
  size: |-
    The claim `photos` began as an experiment with 1Gi, and is now nearly full of your customers' pictures. Enlarge it to 5Gi while `gallery` keeps running.

    `kubectl get pvc,storageclass`
  kept: |-
    That volume holds the only copy of the pictures. Make sure that it would survive if someone deleted the claim by mistake.

    `kubectl get pv`
checks:
  size:
    title: The claim's capacity is 5Gi
    proves: The driver enlarged the existing volume while it was in use.
  kept:
    title: The volume would outlast its claim
    proves: The policy that counts is the one on the PersistentVolume.
  pictures: { title: gallery still has the pictures }
messages:
  size:
    expected: a capacity of 5Gi
    happened: The claim `photos` does not have a capacity of 5Gi.
    next: Read the API server's response when you raise the claim's request, and compare it with `kubectl get storageclass`.
  kept:
    expected: a volume that remains after its claim is deleted
    observed: it was deleted with the claim
    happened: When a test deleted the claim, the volume was deleted too.
    next: Compare the reclaim policy in `kubectl get pv` with that in `kubectl get storageclass`. Which belongs to this volume?
  pictures:
    expected: the original files in /data
    happened: "`gallery` can no longer read the pictures."
    next: A new claim gets a new, empty volume. Start over, and keep the Pod and its claim.
  pictures/deleted:
    expected: a claim that stays
    observed: it is Terminating, and will disappear when gallery stops
    next: A deletion cannot be undone. Start over, and read the result from `kubectl get pv` instead.
milestones:
  allowed:
    gained: Claims of the class `disk` can now be enlarged.
hints:
  - Try to raise `spec.resources.requests.storage` of the claim, and read the error.
  - The class must allow expansion, and that field can be changed. A class's reclaim policy, however, is only copied to new volumes.
  - Run `kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'`, then raise the claim's request. Finally, patch `spec.persistentVolumeReclaimPolicy` of the PersistentVolume to `Retain`.
simplified:
  - The simulated volume does not enforce its size, and `df` shows the node's disk.

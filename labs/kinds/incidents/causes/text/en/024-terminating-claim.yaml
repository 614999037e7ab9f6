title: A deleted claim that is still in use
change: A cleanup that was meant for a test namespace deleted every PersistentVolumeClaim in `<<ns>>`.
explanation: >-
  A finalizer keeps a deleted claim for as long as a Pod uses it, so the database went on working. Its next restart would have completed
  the deletion, and the reclaim policy `Delete` would have erased the volume. A deletion cannot be withdrawn. Set the volume to `Retain`
  first, let the claim go, and then free the volume for a new claim.
diagnosis:
  - The database's claim is `Terminating`.
  - Its volume will be deleted with it.
wrong:
  remove-the-finalizer: Once a claim is gone, a volume whose reclaim policy is `Delete` is erased. Start again, and protect the data first.
  only-retain: That keeps the data on the disk, but a `Released` volume does not bind to a new claim by itself.

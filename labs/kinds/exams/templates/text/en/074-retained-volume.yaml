title: Recover the volume of a deleted claim
task: |
  Two claims in the namespace `<<namespace>>` were deleted by mistake, but their PersistentVolumes were retained.

  1. Create the claim `<<app>>-data` again, bound to the volume that it had before.
  2. Make sure that the Deployment `<<app>>` runs with it.
  3. Make the other volume `Available` to new claims.
checks:
  bound: The claim is bound to its former volume
  running: The Deployment runs with the claim
  available: The other volume is Available
explanation: |
  A `Released` volume still refers to the UID of its old claim, so no new claim can bind, even one with the same name. Remove only the `uid` from `spec.claimRef` to keep it reserved for that name. Removing the whole reference offers it to any claim.

title: A claim for a StorageClass that does not exist
change: The API's spool was moved to a PersistentVolumeClaim. Its manifest came from another cluster, and names the class `<<class>>`.
explanation: >-
  The API server accepts a claim for any class, but no provisioner was responsible for this one. The claim stayed `Pending`, and the
  scheduler does not place a Pod whose claim cannot be bound. A claim's class cannot be changed, so create the claim again with a class
  that the cluster has.
diagnosis:
  - The new Pod is `Pending`, and so is a claim.
  - The claim's class does not exist.
  - This is the class that the cluster has.
wrong:
  edit-the-claim: The API server refused that change, because most of a claim's `spec` is immutable.

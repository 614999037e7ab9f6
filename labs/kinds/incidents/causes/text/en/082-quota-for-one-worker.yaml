change: The namespace `<<workerNs>>` got a quota of <<hard>> for memory limits, which is less than its Pods already had.
exposedBy: The workers' Pods were deleted during routine work on the cluster.
explanation: >-
  A quota is checked only when a Pod is created, so the running workers were not affected. Of their replacements it admitted one, which sends
  a receipt every 16 seconds while an order arrives every ten. Raise the quota, with room for the extra Pod of a rollout.
diagnosis:
  - Only one of the three workers exists.
  - The API server refuses to create the others.
  - The quota has room for one.

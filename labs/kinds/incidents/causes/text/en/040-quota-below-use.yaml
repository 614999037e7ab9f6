title: A quota below the namespace's use
change: A script that converts units wrongly lowered the quota for memory limits from 6Gi to <<hard>>.
exposedBy: One Pod of the front end was replaced.
explanation: >-
  A lower quota does not stop running Pods, but the API server refuses every new one. No Pod was `Pending`, because none was created, so
  the refusals appear in the ReplicaSet's events. Raise the quota far enough for all replicas and for the extra Pods of a rollout.
diagnosis:
  - The front end lacks a replica.
  - Its ReplicaSet is not allowed to create one.
  - The namespace already uses more than its quota.
wrong:
  delete-it: Without a quota, this namespace can take the capacity that the others need.

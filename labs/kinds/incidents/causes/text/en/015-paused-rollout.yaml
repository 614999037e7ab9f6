title: A Deployment that was left paused
change: The API's Deployment was paused for a change freeze and never resumed.
exposedBy: Version <<nextVersion>> of the API was released.
explanation: >-
  A paused Deployment accepts changes to its template, but creates no ReplicaSet for them. All Pods stayed healthy on the old version,
  and no event reported a problem. `kubectl rollout resume` starts the rollout.
diagnosis:
  - Both replicas of the API are ready, but none is up to date.
  - The Deployment is paused.
wrong:
  delete-pods: A deleted Pod is replaced by its own ReplicaSet, with the same template as before.

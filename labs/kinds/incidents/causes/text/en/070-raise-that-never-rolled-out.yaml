title: A higher limit that was never rolled out
change: The API had a rate limit of 2 requests a second. It was raised to <<limit>> for a campaign, while the Deployment was paused.
exposedBy: A campaign began, and customers now arrive in peaks.
explanation: >-
  A paused Deployment accepts changes to its template, but creates no ReplicaSet for them. The manifest had the new limit and every Pod
  was ready, so the preparation looked finished. The Pods kept the old limit, which mattered only once requests came in peaks. End every
  change with `kubectl rollout status`.
diagnosis:
  - The API refuses requests above a limit of 2.
  - The template has a higher limit, but the Deployment is paused.
wrong:
  delete-pods: The replacements come from the same ReplicaSet as the old Pods. Find out why there is no newer one.

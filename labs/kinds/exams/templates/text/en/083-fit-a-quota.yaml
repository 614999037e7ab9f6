title: Fit a Deployment into a quota
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` has no Pods. Change only the Deployment.

  1. Write the name of the ResourceQuota that rejects its Pods to `/opt/answers/quota.txt`.
  2. Give each Pod exactly a third of each amount in that quota.
  3. Make sure that all three replicas are ready.
checks:
  named: quota.txt names the quota
  shares: Each Pod has a third of the quota
  running: Three replicas are ready
phrases:
  resources: the container's `resources` are `{found}`
explanation: |
  A Pod that is rejected at admission never exists, so the error is in the ReplicaSet's events. If a quota covers the requests or limits of CPU or memory, each new Pod must specify them or get them from a LimitRange.

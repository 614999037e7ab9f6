title: Replace a bare Pod with a Deployment
task: |
  Nothing would replace the Pod `<<app>>` in the namespace `<<namespace>>` if it were lost.

  1. Create the Deployment `<<app>>` with <<counts.replicas>> replicas that have the Pod's image and environment.
  2. Delete the old Pod. The Service `<<app>>` must still work, without being changed.
  3. Create the PodDisruptionBudget `<<app>>`, which allows evictions only while <<counts.available>> of the replicas stay available.
checks:
  deployment: The Deployment runs <<counts.replicas>> replicas like the Pod
  replaced: The old Pod is gone, and the Service responds
  budget: The budget keeps <<counts.available>> replicas available
explanation: |
  The Pod's `spec` and labels become the Deployment's template. `kubectl create deployment` sets only the label `app`, which is not enough for this Service's selector.

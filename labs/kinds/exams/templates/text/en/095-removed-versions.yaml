title: Update a manifest for this cluster
task: |
  `<<file>>` was written for a much older cluster. Create its objects with the API versions that this cluster serves, and keep their meaning.

  1. The Deployment must run.
  2. The CronJob must exist.
  3. The HorizontalPodAutoscaler must have the same target value, and refer to the Deployment by its current API version.
  4. The file itself must be updated, so that `kubectl apply` accepts it.
checks:
  deployment: The Deployment runs
  cron-job: The CronJob exists with its schedule
  autoscaler: The autoscaler has its metric and a current reference
  file: The file applies without an error
explanation: |
  `kubectl api-resources` shows the served versions, and `kubectl explain` their fields. `apps/v1` requires a selector, and `autoscaling/v2` has a metric's target value under `target`.

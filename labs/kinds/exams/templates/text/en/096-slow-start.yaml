title: Give a slow application time to start
task: |
  The container of the Deployment `<<app>>` in the namespace `<<namespace>>` is restarted before it has finished starting. Do not change its liveness probe or its environment.

  1. Add a probe that checks the liveness endpoint every 5 seconds, and gives the container <<budget.seconds>> seconds to start.
  2. The application reports its readiness at `<<paths.right>>`. Make the Pod become ready by that endpoint.
checks:
  startup: A startup probe allows <<budget.seconds>> seconds, and passes
  ready: The readiness probe uses <<paths.right>>, and passes
  liveness: The liveness probe and the environment are unchanged
phrases:
  startup: the startup probe is `{found}`
  not-started: no Pod has passed a startup probe
  changed: the liveness probe or `START_SECONDS` was changed
explanation: |
  The other probes begin only after the startup probe has succeeded. It allows about `failureThreshold` times `periodSeconds`, plus any initial delay.

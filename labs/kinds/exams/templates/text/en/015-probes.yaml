title: Add readiness and liveness probes
task: |
  Add two HTTP probes to the Deployment `<<app>>` in the namespace `<<namespace>>`. Both use the port on which its container listens.

  1. The Pod gets traffic only while `/ready` responds. Check this every <<period>> seconds. The rollout must complete.
  2. The container is restarted after `/livez` has failed <<failures>> times in a row. Begin checking <<delay>> seconds after it starts.
checks:
  readiness: The readiness probe is as specified and passes
  liveness: The liveness probe is as specified
explanation: |
  A readiness probe controls traffic, and a liveness probe triggers restarts. An HTTP or TCP probe can name the container's port instead of repeating its number.

title: A Pod that was resized in place
change: A script that saves costs resized the running Pod of `<<worker>>` to a CPU limit of <<cpuLimit>>, which is well above its average use.
explanation: >-
  The `resize` subresource changes a running container's resources without a restart, and without touching its Deployment. The rollout
  history therefore showed nothing. The kernel throttled each request's 60 ms of CPU time to more than a second. A new Pod gets the
  template's values again, but the script must learn that an average says nothing about bursts.
diagnosis:
  - The time is spent in the call to the worker.
  - The kernel has throttled the worker in many periods.
  - The Pod's limit is lower than that of its template.
wrong:
  more-api-replicas: The API spends that time waiting. Compare the latency of each tier, and find the innermost slow one.

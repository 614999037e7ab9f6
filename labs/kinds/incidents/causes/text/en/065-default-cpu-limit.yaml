title: A default limit in place of none
change: The namespace `<<workerNs>>` got a LimitRange, which gives containers without a CPU limit one of <<cpuLimit>>.
exposedBy: The CPU limit of `<<worker>>` was removed so that it would never be throttled, and its request was lowered.
explanation: >-
  Admission adds a LimitRange's defaults to each new Pod, so the Deployment showed no limit while its Pod had a very low one. The 60 ms of
  CPU time that a request needs were spread over more than a second, which was still within the API's timeout. When a template does not
  explain a Pod's behavior, read the Pod.
diagnosis:
  - The time is spent in the call to the worker.
  - Its Pod has a CPU limit that the Deployment does not set.
  - The limit is the namespace's default.
wrong:
  more-replicas: Each request is still handled by one Pod, so more replicas do not make a single request faster.
  delete-it: Other workloads rely on those defaults. Correct the value, or give this container its own.

title: A CPU limit that throttles every request
change: The CPU limit of `<<worker>>` was lowered to <<cpuLimit>>, because its average use is below that.
explanation: >-
  One request needs 60 ms of CPU time, but a limit applies to every period of 100 ms, however idle the container was before. The kernel
  spread that work over several seconds, and the API gave up after two. The probes need almost no CPU, so the Pod stayed ready. Set a CPU
  limit by what a burst needs, or set only a request.
diagnosis:
  - The API connects to the worker, but the response comes too late.
  - The kernel has throttled the worker in many periods.
  - It may use only a small fraction of one core.
wrong:
  more-replicas: Each request is still handled by one Pod, so more replicas do not make a single request faster.

title: A CPU limit that leaves no room for a peak
change: The CPU limit of `<<worker>>` was lowered to <<cpuLimit>>, which was enough for the traffic of that day.
exposedBy: A campaign began, and customers now arrive in peaks.
explanation: >-
  The worker handles one job at a time, and at this limit a job takes more than half a second. That went unnoticed while requests came one
  by one. In a peak each waited for those before it, and the last ones exceeded the API's timeout of two seconds. Average CPU use stayed
  low all the while, so look at throttling and latency instead.
diagnosis:
  - The errors come in groups, and each is a timeout of the worker.
  - The kernel has throttled the worker in many periods.
  - It may use only about a tenth of one core.
wrong:
  autoscaler: An autoscaler acts on averages, and takes far longer than such a peak lasts. The capacity must be there before the peak.
  just-enough: That is the right direction, but it leaves no room for the peaks that the ticket expects.

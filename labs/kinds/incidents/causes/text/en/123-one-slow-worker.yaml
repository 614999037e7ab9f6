title: One slow worker among three
change: To save money, the workers' CPU request was lowered, and their namespace got a LimitRange with a default CPU limit of <<cpuLimit>>. Afterwards, one worker's Pod was replaced.
explanation: >-
  A LimitRange applies when a Pod is created, so only the replacement got the limit, although all three have the same template. A busy worker
  needs 100m, so this one was throttled and took more than a minute for each receipt. The other two kept the queue empty, so the totals
  looked healthy, and only the graph of each worker showed it. Raise the default and replace the Pod, or give the workers a limit of their own.
diagnosis:
  - The three workers look alike.
  - The receipts that each one sends in a minute. One sends far fewer than the others.
  - Only that Pod has a CPU limit.
  - The limit is the default of the namespace.
wrong:
  restart: A new Pod need not be like the one that it replaces. On the dashboard, compare what each worker sent before and after your restart.
  more-workers: More workers help if receipts wait in the queue. Check whether they do, and what each worker sends.
  delete-it: The LimitRange also gives a memory limit to containers that have none. Correct its value instead.

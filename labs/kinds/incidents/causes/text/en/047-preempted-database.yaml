title: An experiment that outranks production
change: The experiment `<<batch>>` was started on `<<node.db>>` with a new PriorityClass, and requests nearly all of that node's CPU.
explanation: >-
  Pods without a class have priority 0, so the scheduler preempted the database to make room. Its volume is on that node, so its
  replacement could run nowhere else. Stop or move the experiment, and give production a higher priority than such work.
diagnosis:
  - The database was preempted, and its new Pod finds no room.
  - One Pod has reserved almost the whole node.
  - It has a PriorityClass, and the application has none.
wrong:
  same-priority: A Pod preempts only Pods of a lower priority. If everything has the same class, the class decides nothing.

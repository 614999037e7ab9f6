title: One of three CronJobs interrupts the replication
change: Three periodic tasks were moved into the cluster as CronJobs, and given access to the Redis replicas.
explanation: >-
  The audit needs data that does not change, so its script detaches the replicas from the leader for almost a minute, and then attaches them
  again. It once had a replica of its own, but these serve the customers' reads. Between two runs, every server is healthy. The share of
  orders that are read back dips every three minutes, and only one schedule has both that period and those minutes. Suspend
  `audit-orders` until it has its own replica again.
diagnosis:
  - At times, a replica responded but lacked a new order.
  - The minutes of the hour in which an order could not be read back. The episodes begin three minutes apart.
  - Two schedules have that period, and only the audit starts in the minutes in which the episodes begin.
wrong:
  suspend-all: You have stopped a scheduled job that does no harm, and other teams need its results. On the dashboard, find the minutes in which each episode begins, and compare them with the schedules.
  at-night: Another schedule only moves whatever a job does to another time, and customers order at all hours.
  restart-the-replicas: A restart does not keep a fault from coming back. On the dashboard, see when it has come and gone so far.

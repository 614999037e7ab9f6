title: Detached replicas with the only copy
change: The leader's volume was replaced with a new one. Both replicas were detached with `REPLICAOF NO ONE` to keep the data meanwhile, but the last steps of that plan never ran.
explanation: >-
  The leader started empty and took the new orders, while the former replicas served the old ones. Attaching or restarting them would have
  repaired the reads, and erased the only copy of the earlier orders. Copy those to the leader first, and then attach the replicas.
diagnosis:
  - The leader has no replicas.
  - The replica is a leader itself.
  - It has the earliest orders, and the leader does not.
wrong:
  follow-at-once: A server that begins to follow a leader discards its own data, including the orders that only it had. Write them to the leader again from the API's log, or start again.

title: A second database that is not a replica
change: The StatefulSet `<<db>>` was scaled to two replicas, to make the database highly available.
explanation: >-
  A StatefulSet gives each Pod its own volume, and copies no data. `<<db>>-1` initialized an empty database and became ready, and the Service
  sent it half of the connections. Replication is the database's job, and needs its own configuration or an operator.
diagnosis:
  - Some queries find no table, whichever Pod of the API sends them.
  - There are two database Pods, each with its own claim.
  - The second one is empty.
wrong:
  empty-table: The errors are gone, but some responses now have no records. Find out why the table was missing there.
  session-affinity: Session affinity only fixes which endpoint a client gets, and a new client can still get the wrong one.

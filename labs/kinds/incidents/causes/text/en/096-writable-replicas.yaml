title: Replicas that accept writes
change: To spread the load, the replicas got `--replica-read-only no`, and the Service `<<db>>` was opened to all three servers.
explanation: >-
  Replication has one direction. A writable replica keeps a write to itself, so two orders in three never reached the leader or the other
  replica, although every link was up. Select only the leader again, and copy the orders from both replicas to it. Only then make them
  read-only, because that restarts them.
diagnosis:
  - The replica is connected, but it is not read-only.
  - The replicas have more orders than their leader.
  - The Service for writes does not select a role.
wrong:
  undo-both: A replica that restarts copies its leader, and loses whatever only it had. Write those orders to the leader again from the API's log, or start again.

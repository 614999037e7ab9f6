title: A node that was left cordoned
change: The database was drained from `<<node.db>>` for a short maintenance, and the node was never uncordoned.
explanation: >-
  A drain also marks the node as unschedulable. The database's volume is a directory on `<<node.db>>`, so its new Pod could run nowhere
  else and stayed `Pending`, and the API had no database to connect to. `kubectl uncordon` is the last step of every maintenance.
diagnosis:
  - The database's Pod is `Pending`.
  - The scheduler rejects one node as unschedulable, and the other worker because the volume is not there.
  - That node is cordoned.
wrong:
  new-claim: Deleting a claim also deletes a volume whose reclaim policy is `Delete`. The new claim gets an empty one.
  node-name: "`nodeName` bypasses the scheduler and all its checks, and leaves the reason for its refusal in place."

title: A queue that is configured like a cache
change: Redis got the settings of another team's cache, `--appendonly no` and `--save ""`, to spare its disk.
explanation: >-
  The queue still had its volume, but wrote nothing to it, so each restart would have lost the receipts that were waiting. A cache can be
  filled again from its source, whereas a queue holds the only copy of its jobs. Changing the StatefulSet restarts Redis too, so first turn
  persistence on with `CONFIG SET`. Afterwards, queue any receipt that the API's log reports as lost.
diagnosis:
  - The queue has a volume.
  - But Redis writes neither its append-only file nor snapshots.
wrong:
  budget: A disruption budget limits how many Pods are evicted at once. It does not change what happens to each of them.

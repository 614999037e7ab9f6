title: A leader that relies on its replicas
change: The leader got `--appendonly no` and `--save ""` to make writes faster, because two replicas also have the data.
explanation: >-
  Replicas are not a backup. The leader would have restarted empty, and each replica would have discarded its data to copy that. Changing
  the StatefulSet restarts the leader too, so the order matters. First run `CONFIG SET appendonly yes`, which writes the data to the volume,
  and then put the setting back in the template.
diagnosis:
  - Replication works.
  - But the leader writes neither its append-only file nor snapshots.
wrong:
  restart-at-once: A change to the template replaces the Pod, and the new server has only what the old one wrote to its volume. Write the orders again from the API's log, or start again.
  only-the-running-server: "`CONFIG SET` changes the running server. The next one starts with the arguments in the template."

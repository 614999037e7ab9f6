title: Workers that listen to another queue
change: To prepare an upgrade, a second Redis named `<<next>>` was installed and entered in `<<worker>>-config`. The API was to follow later.
exposedBy: The workers were restarted, and read their environment again.
explanation: >-
  The API kept adding receipts to `<<queue>>`, while the workers waited at the empty `<<next>>`. Both sides were healthy, so neither logged
  an error. Point the workers back. To move a queue, switch the producers first, and the consumers once the old queue is empty.
diagnosis:
  - Receipts are waiting in the queue.
  - The workers have logged nothing since they started, not even an error.
  - The API and the workers use different servers.
wrong:
  leave-the-backlog: New receipts are sent now, but those that were waiting are still where the API put them, and no worker looks there.
  undo-the-rollout: A rollback restores the Pod template, but not the contents of the ConfigMaps and Secrets that it refers to.

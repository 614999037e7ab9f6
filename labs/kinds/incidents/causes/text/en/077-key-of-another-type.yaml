title: A counter with the name of the queue
change: The Job `<<job>>` was allowed to use the same Redis, and set up a counter that it called `receipts`.
explanation: >-
  `SET` replaces a key of any type, so the list became a string, and Redis refused every attempt to add a receipt. The fault was in the
  data, where no rollback or restart reaches it. Delete the key, and Redis creates the list again with the next receipt. Then queue
  the receipts that the API's log reports as lost. Applications that share a server need different prefixes for their keys.
diagnosis:
  - Redis refuses the receipts, because the key has another type.
  - The key is a string instead of a list.
  - This Job wrote it.
wrong:
  restart-the-queue: Redis loads its data from its volume when it starts, so a restart changes none of it.
  delete-the-job: Deleting a Job that has finished does not undo what it did.

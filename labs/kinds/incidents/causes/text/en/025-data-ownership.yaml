title: A new user for files that the old one owns
change: The database's `runAsUser` and `fsGroup` were changed to <<uid>>, by settings that were copied from another workload.
explanation: >-
  The files on the volume still belonged to user 999, and PostgreSQL refuses a data directory that its user does not own. `fsGroup` does
  not help, because it changes at most the group. Go back to the old user, or change the owner of the files. After a rollback, delete the
  Pod, because a StatefulSet waits for a Pod that is not ready.
diagnosis:
  - The database keeps exiting.
  - It does not own its data directory.
  - The StatefulSet's previous revision had another user.
wrong:
  as-root: Starting the container as root gives up a protection that it had before, and that it does not need to give up.

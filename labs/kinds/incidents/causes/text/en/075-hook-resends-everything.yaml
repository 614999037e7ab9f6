title: A start-up hook that is not safe to repeat
change: After an outage of the queue, the API got a `postStart` hook that calls `/internal/resend`, to recover lost receipts.
exposedBy: The API was restarted.
explanation: >-
  Without a reference, that endpoint queues the receipts of all orders again, and the hook runs in every container that starts. Each restart
  of the API therefore sent every receipt twice more, once for each replica. Remove the hook. Work that should happen once belongs in a Job.
diagnosis:
  - Each Pod of the API was asked to queue receipts again just after it had started.
  - A hook in the Pod template tells it to.
wrong:
  one-step-back: A restart is a revision too, so one step back can lead to the same configuration. Compare the revisions with `rollout history --revision`.

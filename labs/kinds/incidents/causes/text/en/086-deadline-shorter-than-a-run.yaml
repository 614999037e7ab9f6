title: A deadline that is shorter than a run
change: To end runs that hang, the Jobs got an `activeDeadlineSeconds` of <<seconds>>, which was meant as minutes.
explanation: >-
  A report takes about five seconds, so the Job controller ended every run before it was done. It also deletes the Pods of such a Job, which
  is why the failed runs left no log. Give the deadline room for a slow run, and keep it below the time between two runs.
diagnosis:
  - The newest Job has failed.
  - It was active for longer than its deadline.
  - That deadline is shorter than a run.
wrong:
  more-retries: Retries help only if a later attempt can succeed. Read why the Job failed.
  starting-deadline: "`startingDeadlineSeconds` only says how late a Job may still be created. Check whether the Jobs are created on time."

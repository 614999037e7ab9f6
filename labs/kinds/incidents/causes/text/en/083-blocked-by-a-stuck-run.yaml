title: One stuck run that blocks all later ones
change: The CronJob got the image tag `<<tag>>`, which does not exist. That was corrected two minutes later.
explanation: >-
  One Job had been created in between, and kept its own copy of the template. A Pod that cannot pull its image never fails, so that Job stayed
  active, and `concurrencyPolicy: Forbid` skipped every later run. Delete the Job. With `activeDeadlineSeconds` in the template, such a run
  ends by itself.
diagnosis:
  - One Job has been running for minutes.
  - The CronJob skips its runs because of that Job.
  - Its Pod cannot pull an image that the CronJob no longer names.
wrong:
  by-hand: A manual run delivers one report. It bypasses the schedule, so it does not show that the next run will start.
  deadline-for-later-runs: A change to a CronJob's template applies only to the Jobs that it creates afterwards.
  allow-overlap: Two runs must never overlap. Find out why one run would still be there when the next is due.

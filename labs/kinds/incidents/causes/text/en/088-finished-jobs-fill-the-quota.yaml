title: Finished Jobs that fill a quota
change: To allow only one batch run at a time, the namespace got a quota of one Job.
explanation: >-
  `count/jobs.batch` counts objects, including Jobs that have finished, and this CronJob keeps its last two successful ones. The API server
  therefore refused each new Job. Raise the quota above the history limits, with room for the next run, or keep no history.
diagnosis:
  - The last Jobs succeeded, but there is no new one.
  - The API server refuses to create it.
  - The CronJob keeps more finished Jobs than the quota allows.
wrong:
  delete-old-jobs: Deleting Jobs helps once. Check what the next run leaves behind.
  delete-it: Without a quota, this namespace can take the capacity that the others need.

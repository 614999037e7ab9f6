title: A CronJob with the settings of staging
change: A patch that was meant for the staging cluster suspended the CronJob, and gave it the schedule `0 2 * * *`.
explanation: >-
  A suspended CronJob creates no Jobs, and reports no error. The new schedule means once a day at 02:00, so resuming alone would have brought
  one report a night. Restore both fields. An alert on the age of the last success catches every reason why a schedule stops.
diagnosis:
  - The last Jobs succeeded, but there is no new one.
  - The CronJob is suspended, and its schedule is not every two minutes.
wrong:
  by-hand: A manual run delivers one report. It bypasses the schedule, so it does not show that the next run will start.
  only-resume: The CronJob is no longer suspended. Work out when its next run is due.

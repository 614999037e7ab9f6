title: A starting deadline of zero
change: The CronJob's `startingDeadlineSeconds` was set to 0, in the belief that this means no deadline.
explanation: >-
  The field says how late a run may still start. The controller always wakes up a moment after the scheduled time, so every run was too late,
  and no Job was created. A manual run works, because it does not go through that controller. Leave the field out, or allow a minute or more.
diagnosis:
  - The last Jobs succeeded, but there is no new one.
  - The CronJob is not suspended, and no run is active.
  - A run may start no later than zero seconds after its time.
wrong:
  by-hand: A manual run delivers one report. It bypasses the schedule, so it does not show that the next run will start.

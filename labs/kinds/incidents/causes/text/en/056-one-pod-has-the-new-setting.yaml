title: A setting that only the newest Pod has read
change: "`DATABASE_NAME` was set to `<<name>>` ahead of a migration, which was then postponed."
exposedBy: One Pod of the API was deleted and replaced.
explanation: >-
  A container reads its environment once, when it starts. The old Pod kept the right name, while its replacement read the new one, and the
  Service sent about half of the requests there. Both came from the same template, so only their ages differed. Correct the ConfigMap
  before you restart anything, or the remaining good Pod fails too.
diagnosis:
  - Only one Pod logs the error.
  - The two Pods have different values.
  - The ConfigMap has the value of the failing Pod.
wrong:
  restart: A restart makes every Pod like the newest one. Check first whether the newest one is the one that works.

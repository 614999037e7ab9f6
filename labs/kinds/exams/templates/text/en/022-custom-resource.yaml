title: Discover and use a custom resource
task: |
  A backup operator has added resources in the API group `<<group>>`. Do not change their definitions.

  1. Write the full names of that group's CustomResourceDefinitions to `/opt/answers/crds.txt`, one on each line.
  2. In the namespace `<<namespace>>`, create the Backup `nightly`. It backs up the application `<<app>>`, and keeps each backup for <<days>> days.
checks:
  listed: crds.txt lists the group's definitions
  created: The Backup has its source and retention
phrases:
  spec: the Backup's `spec` is `{found}`
explanation: |
  `kubectl explain` also works for custom resources. It shows the API version, and each field with its description.

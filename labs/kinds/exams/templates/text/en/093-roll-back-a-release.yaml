title: Roll back a Helm release
task: |
  The last upgrade of the Helm release `<<app>>` in the namespace `<<namespace>>` was a mistake.

  1. Save the values that were supplied for that upgrade in `/opt/answers/values.yaml`.
  2. Write the number of the revision whose value `page` was `<<pages.wanted>>` to `/opt/answers/revision.txt`.
  3. Roll the release back to that revision.
checks:
  values: values.yaml has the values of the bad upgrade
  revision: revision.txt has the revision's number
  restored: The release is rolled back to that revision
explanation: |
  `helm get values --revision` shows what each revision was given. A rollback adds a new revision with the old chart and values. `kubectl rollout undo` would restore only the Deployment, and not Helm's record.

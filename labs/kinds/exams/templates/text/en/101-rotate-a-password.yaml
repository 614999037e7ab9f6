title: Rotate a password
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` gets its database password from a Secret. Do not change the Deployment's configuration or any other Secret.

  1. Write the current password in plain text to `/opt/answers/old-password.txt`.
  2. Change it to `<<new>>`, and keep the Secret's other data.
  3. Make sure that the running application has the new password.
checks:
  saved: old-password.txt has the old password
  changed: The Secret has the new password and the same user
  used: The container has the new password
explanation: |
  `stringData` avoids encoding by hand, and single quotes keep the shell from expanding `$`. Environment variables are set when a container starts, so replace the Pods with `kubectl rollout restart`.

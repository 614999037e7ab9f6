title: Restrict a container
task: |
  Restrict the container of the Deployment `<<app>>` in the namespace `<<namespace>>`.

  1. It runs with the user ID <<user>> and the primary group ID <<group>>.
  2. It cannot escalate its privileges, and drops all capabilities.
  3. Its root file system is read-only, but it can still write to `/tmp`.
checks:
  user: The container runs as <<user>>:<<group>>
  privileges: It has no capabilities and cannot gain privileges
  files: The root file system is read-only, and /tmp is writable
phrases:
  capabilities: the container does not drop `ALL` capabilities, or adds some
explanation: |
  The user and the group can be set for the Pod or the container, and the other settings only for the container. An `emptyDir` volume stays writable when the root file system is not.

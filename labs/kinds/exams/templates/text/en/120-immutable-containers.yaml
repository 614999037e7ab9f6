title: Stop running containers from being changed
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` runs a script from the ConfigMap `<<app>>`.

  1. Make the root file system of all its containers read-only. The script must still work.
  2. Make the API server refuse changes to that ConfigMap's data.

  Do not change the script.
checks:
  files: The root file systems are read-only, and the script works
  script: The ConfigMap's data cannot be changed
  same: The script is unchanged
explanation: |
  `readOnlyRootFilesystem` is set for each container, and a directory that the program writes to needs a volume. Changes to a mounted ConfigMap reach running containers, which `immutable: true` prevents.

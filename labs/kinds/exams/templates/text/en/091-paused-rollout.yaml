title: Release a change and record its cause
task: |
  Release a change to the Deployment `<<app>>` in the namespace `<<namespace>>`.

  1. All its Pods must run the image `nginx:1.28`, with the environment variable `MODE=<<mode>>`.
  2. The rollout history must show `ticket <<ticket>>` as the cause of the newest revision.
  3. The Deployment keeps <<history>> old ReplicaSets, and counts a new Pod as available only after it has been ready for <<ready>> seconds.
checks:
  released: The new image and variable are rolled out
  cause: The newest revision has its change cause
  settings: The history limit and the minimum ready time are set
explanation: |
  The Deployment was paused, so it accepted changes without rolling them out; its `Progressing` condition says so. The history shows the annotation `kubernetes.io/change-cause`.

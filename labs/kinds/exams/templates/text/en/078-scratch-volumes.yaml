title: Add two temporary volumes
task: |
  Add two volumes to the Deployment `<<app>>` in the namespace `<<namespace>>`. The rollout must complete.

  1. `/cache` is kept in memory, and is limited to `<<memory>>Mi`.
  2. `/scratch` is a volume of `<<size>>Gi` from the default StorageClass. Each Pod gets its own claim, which is deleted with the Pod.
checks:
  memory: /cache is in memory and limited to <<memory>>Mi
  claim: /scratch is a claim that lives as long as its Pod
phrases:
  cache: "no `emptyDir` with `medium: Memory` is mounted at `/cache`"
  scratch: no generic ephemeral volume is mounted at `/scratch`
explanation: |
  An `emptyDir` with `medium: Memory` is a tmpfs, whose files count towards the container's memory. A generic ephemeral volume has a claim template, and the Pod owns the resulting claim.

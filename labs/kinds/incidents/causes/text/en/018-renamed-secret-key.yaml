title: A key of a Secret that was renamed
change: The key `username` of `<<db>>-credentials` was renamed to `<<key>>`, to follow a naming convention.
exposedBy: One Pod of the API was replaced.
explanation: >-
  The kubelet resolves a `secretKeyRef` when it creates a container, so only the new Pod was affected. The database refers to the same
  key, and would have failed at its next restart. Restore the key, or change both references. To rename a key safely, keep both names
  until nothing uses the old one.
diagnosis:
  - The kubelet cannot build the configuration of the new container.
  - It misses a key in a Secret.
  - The Secret has that value under another name.
wrong:
  optional: "`optional` lets the container start without the variable, but the application still needs it."
  only-the-api: That repaired one workload. Check whether another one depends on the same thing.

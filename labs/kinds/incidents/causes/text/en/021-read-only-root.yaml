title: A write outside the container's volumes
change: The API's `SPOOL_DIR` was changed to `/tmp`, as in the development environment.
exposedBy: The API was restarted, and read its environment again.
explanation: >-
  The container has a read-only root file system, which includes `/tmp`, so it can write only where a volume is mounted. The probes write
  nothing, so the rollout succeeded and every request failed. Point the variable at the volume again, or mount an `emptyDir` at `/tmp`.
diagnosis:
  - The API cannot write a file in `/tmp`.
  - Its root file system is read-only, and its only volume is somewhere else.
wrong:
  writable-root: A read-only root file system keeps an intruder from changing the container's programs. The application needs only one directory.

title: A volume that is mounted at the wrong path
change: The database's volume was moved to `<<mountPath>>`, to match the manifests of another team.
explanation: >-
  `PGDATA` still pointed to the old path, which was now an empty directory inside the container. PostgreSQL initialized a new database
  there and became ready, but had none of the tables. The records were safe on the volume all along. Make the mount path and `PGDATA` agree again.
diagnosis:
  - The API logs in, but its table is missing.
  - The data directory is not below the path at which the volume is mounted.
  - The old data directory is still on the volume.
wrong:
  empty-table: A new table silences the error, but it does not contain the customers' records. Find out where those are.

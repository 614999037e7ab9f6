title: A retained volume that its new claim does not use
change: The database's claim was deleted during a reinstallation. Its volume had been set to `Retain`, in the belief that the new claim would get it back.
explanation: >-
  A retained volume keeps its data, but its `claimRef` still holds the UID of the deleted claim, so it stays `Released` and binds to
  nothing. The StatefulSet's new claim got an empty volume, in which PostgreSQL created an empty database. Stop the database, delete the
  new claim, and remove the UID from the old volume's `claimRef`, which reserves it for the next claim of that name.
diagnosis:
  - The API logs in, but its table is missing.
  - Two volumes name the same claim, and the older one is `Released`.
wrong:
  empty-table: A new table silences the error, but it does not contain the customers' records. Find out where those are.

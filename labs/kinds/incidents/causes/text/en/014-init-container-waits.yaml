title: An init container that waits for the wrong host
change: The API got an init container that waits for the database. Its command came from a developer's laptop, and names `localhost`.
explanation: >-
  In a Pod, `localhost` is the Pod itself, where no database listens. The init container therefore never finished, and the kubelet never
  started the API's container. The Pod had no warning event, because waiting is not a failure. Use the name of the Service, `<<db>>`.
diagnosis:
  - The new Pod has not finished its init container.
  - That container waits for a port in its own Pod.
wrong:
  restart-the-database: The database was serving the other Pods all along, so restarting it only interrupted them.

title: A policy that forgets replication
change: A review limited the leader's NetworkPolicy to the API, which is the only client in the application's documentation.
explanation: >-
  A replica is a client too, because it opens the connection to its leader. Its packets were dropped, and it went on serving the data that
  it had. Whether a new policy also cuts an established connection depends on the network plugin, so elsewhere this could have stayed hidden
  until a restart. Allow the replicas again.
diagnosis:
  - The replica's connections to the leader time out.
  - The leader's policy admits only the API.
wrong:
  every-pod: An empty `podSelector` admits every Pod of the namespace. Name only those that need the connection.

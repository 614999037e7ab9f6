title: A Service for writes that includes the replicas
change: The label `role` was removed from the selector of the Service `<<db>>`, so that a monitoring job would find every Redis server through it.
explanation: >-
  The Service then had three endpoints, and kube-proxy chose one at random for each connection. Two of them were replicas, which refuse
  writes. Every Pod stayed ready, and reads worked on all three. Select only the leader again, and give the monitoring job a Service of its own.
diagnosis:
  - Some of the API's writes arrive at a replica.
  - The leader's Service has the replicas among its endpoints.
  - Unlike the other Service, it does not select a role.
wrong:
  writable-replicas: A replica that accepts a write does not pass it on. The error is gone, but the order is on that one server only, until it restarts.

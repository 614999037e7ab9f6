title: Two leaders after a failover
change: In a failover drill, `<<promoted>>` was promoted with `REPLICAOF NO ONE` and labeled `role=leader`. The old leader was never stopped.
explanation: >-
  The Service for writes had two endpoints, and both accepted orders, which is called split brain. The remaining replica still followed the
  old leader, so it never saw the other half. Redis does not merge data, and a server that becomes a replica discards its own. So first take
  one leader out of the Service, then copy its orders to the other, and only then demote it.
diagnosis:
  - Two Pods have the leader's label.
  - The second one really is a leader.
  - Each has orders that the other lacks.
wrong:
  demote-at-once: A server that begins to follow a leader discards its own data, including the orders that only it had. Write them to the leader again from the API's log, or start again.
  only-the-label: A label decides which Service sends connections to a Pod. It does not change the server's role in Redis.

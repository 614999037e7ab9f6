change: After an audit, the NetworkPolicy `<<policy>>` was added to keep the Redis servers off the Internet.
explanation: >-
  The policy allows only TCP, and DNS queries use UDP. The replicas had resolved the leader's name long before, and their connections stayed
  open, so nothing changed. After a restart they would not have found the leader, and would have served every read from an empty database.
  Keep the policy, and add a rule for UDP port 53 to the DNS Pods.
diagnosis:
  - The replica is connected, and knows its leader by name.
  - But a new connection to that name fails.
  - The policy for its egress allows only TCP.

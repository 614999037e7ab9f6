title: A rotation that missed the replicas' Secret
change: The password of Redis was rotated. The replicas got the leader's new password with `CONFIG SET masterauth`, but the Secret `<<store>>-replication` kept the old one.
exposedBy: The Pod `<<restarted>>` was replaced, and started with the password in that Secret.
explanation: >-
  The leader refused the new replica, which therefore stayed empty. It was ready all the same, and got half of the reads. Restarting the
  replicas would have emptied the other one too. Put the new password in the Secret, and then restart them.
diagnosis:
  - Only one of the two replicas is connected.
  - The leader refuses the other one's password.
  - The Secret for replication has another password than the servers' own.
wrong:
  only-the-running-server: "`CONFIG SET` changes the running server. The next one starts with the values in its environment."
  the-old-password: That password was retired, and the Secret's annotation forbids using it again.

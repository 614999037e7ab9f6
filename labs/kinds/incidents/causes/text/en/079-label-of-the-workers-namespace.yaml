change: After a reorganization, the label `team` of the namespace `<<workerNs>>` was changed to `<<newTeam>>`.
explanation: >-
  The queue's NetworkPolicy admits the workers from namespaces with `team=<<workerTeam>>`. It stopped matching, so their packets were dropped,
  while the API went on queuing. Select the namespace by `kubernetes.io/metadata.name`, which cannot change.
diagnosis:
  - The workers' connections to the queue time out, which suggests dropped packets.
  - Its policy selects the clients' namespace by a label.
  - The namespace now has another value for that label.

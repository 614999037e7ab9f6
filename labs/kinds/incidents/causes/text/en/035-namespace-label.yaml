title: A namespace label that a policy depends on
change: After a reorganization, the label `team` of the namespace `<<ns>>` was changed to `<<newTeam>>`.
explanation: >-
  The worker's NetworkPolicy admits the API from namespaces with `team=<<team>>`. It stopped matching at once, so the API's packets were
  dropped, although no policy had changed. Select the namespace by `kubernetes.io/metadata.name`, which cannot change.
diagnosis:
  - Connections to the worker time out, which suggests dropped packets.
  - Its policy selects the clients' namespace by a label.
  - The namespace now has another value for that label.
wrong:
  anyone: A rule without `from` admits every source.

explanation: >-
  The recipient's NetworkPolicy admits the report from namespaces with `team=<<team>>`. It stopped matching, so the packets were dropped, and
  each run waited two minutes for its connection before it failed. Restore the label, and ask the recipient's team to select the namespace by `kubernetes.io/metadata.name`, which cannot change.
diagnosis:
  - The report's connection to its recipient times out, which suggests dropped packets.
  - The recipient's policy selects the clients' namespace by a label.
  - The namespace now has another value for that label.

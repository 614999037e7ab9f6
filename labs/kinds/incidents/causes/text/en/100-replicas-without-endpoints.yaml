explanation: >-
  A Pod must have every label of a selector, so the Service for reads lost its endpoints, and kube-proxy rejected connections to it. Writes
  and replication use the leader's Service, so every order was accepted and copied. Remove the label from the selector, or add it to the
  StatefulSet's template.
diagnosis:
  - The API stores each order, but the replicas' Service refuses its connections.
  - It has no endpoints, and its selector has three labels.
  - The Pods have only two of them.

title: A test server with the replicas' labels
change: The Pod `<<pod>>` was started for an experiment. It is a copy of the replicas' template, with the same labels but without `--replicaof`.
explanation: >-
  The Service for reads selects those labels, so the empty server became its third endpoint. It accepted the password and answered a third of
  the reads, truthfully, with nothing. Both real replicas were healthy throughout. Delete the Pod, or remove the label that the Service selects.
diagnosis:
  - Both replicas are connected.
  - But their Service has a third endpoint.
  - That server follows no leader.

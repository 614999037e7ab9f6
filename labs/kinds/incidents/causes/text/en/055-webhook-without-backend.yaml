title: An admission webhook whose server is gone
change: After a trial, `<<product>>` was uninstalled by deleting its namespace.
exposedBy: One Pod of the API was replaced.
explanation: >-
  A webhook's configuration belongs to no namespace, so it remained. The API server could not call the webhook, and the default
  `failurePolicy` of `Fail` made it refuse every new Pod outside `kube-system`. Delete the leftover configuration. If a webhook is still
  needed, restore its server instead.
diagnosis:
  - The API lacks a replica.
  - The API server refuses the Pod, because a webhook's Service does not exist.
  - The webhook is a leftover, and a failed call counts as a refusal.
wrong:
  more-replicas: The ReplicaSet already wants more Pods than it has. Its events say why it does not get them.

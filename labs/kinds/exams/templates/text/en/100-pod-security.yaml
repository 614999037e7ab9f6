title: Meet the restricted Pod Security Standard
task: |
  1. Make the namespace `<<namespace>>` reject Pods that violate version `<<version>>` of the `restricted` Pod Security Standard.
  2. Change the Deployment `<<app>>` there so that its new Pods are admitted, and run with the user ID <<user>>. The application needs no capabilities.
checks:
  enforced: The namespace enforces the standard in that version
  admitted: New Pods are admitted and run as <<user>>
phrases:
  labels: the namespace's labels are `{found}`
explanation: |
  Enforcement leaves running Pods alone, so a violation shows only when a Pod is replaced. The warnings of `kubectl label` name the violated rules, and the ReplicaSet's events list the settings that they need.

title: Start two containers that wait
task: |
  The Pods of two Deployments in the namespace `<<namespace>>` are scheduled, but their containers never start. Change only the Deployments.

  1. Get `<<app>>` running, with `DATABASE_HOST` taken from the existing ConfigMap.
  2. Get `<<other>>` running, with the existing Secret's key in `/etc/api/key`.
checks:
  variable: <<app>> runs with the host from the ConfigMap
  file: <<other>> runs with the key from the Secret
phrases:
  secret: the Deployment does not refer to the existing Secret
explanation: |
  A missing key for a variable gives `CreateContainerConfigError`, whereas a missing volume source leaves the Pod in `ContainerCreating`. The events name both. `optional: true` would start the containers without their settings.

title: Let an application call the API
task: |
  The container of the Deployment `<<app>>` in the namespace `<<namespace>>` runs `kubectl get <<kind>>`, which fails. Change only the Deployment, and grant no new permissions.

  1. Give it the existing ServiceAccount that has the fewest permissions and still allows that command.
  2. Make sure that the command succeeds in the container.
checks:
  account: The Pods use the least powerful sufficient ServiceAccount
  works: The container can list <<kind>>
  bindings: No permissions were granted
phrases:
  bindings: a RoleBinding was added or deleted
explanation: |
  `kubectl get` without a name needs the verb `list`. With `automountServiceAccountToken: false`, the container has no token, so kubectl finds no configuration and tries `localhost:8080`.

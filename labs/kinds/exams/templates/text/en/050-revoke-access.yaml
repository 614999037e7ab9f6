title: Act on an audit of permissions
task: |
  In the namespace `<<namespace>>`, only the ServiceAccount `<<app>>` should be able to read Secrets, but one more can.

  1. Write the name of that ServiceAccount to `/opt/answers/account.txt`.
  2. Take away its access to Secrets. Every other permission of every ServiceAccount must remain.
  3. Allow the group `<<other>>-team` to `list` the cluster's `<<kind.plural>>`, and nothing else.
checks:
  found: account.txt names the ServiceAccount
  revoked: It cannot read Secrets
  granted: The group can only list <<kind.plural>>
  kept: The other permissions remain
explanation: |
  RBAC has no rule that denies, so divide the Role or its binding. Listing a resource that has no namespace needs a ClusterRoleBinding, because a RoleBinding to the same ClusterRole applies only in its own namespace.

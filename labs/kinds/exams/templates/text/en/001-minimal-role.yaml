title: Grant a pipeline minimal permissions
task: |
  A build pipeline needs access to the namespace `<<namespace>>`.

  1. Create the ServiceAccount `<<app>>-ci` in that namespace.
  2. Allow it to `get`, `list` and `<<verb>>` the resource `<<kind.plural>>` there.
  3. Grant nothing else, and nothing in other namespaces.
checks:
  account: The ServiceAccount exists
  allowed: It may get, list and <<verb>> <<kind.plural>>
  minimal: It has these permissions and no others
explanation: |
  A Role lists permissions, and a RoleBinding grants them in one namespace. Test the result with `<<can>> --list`.

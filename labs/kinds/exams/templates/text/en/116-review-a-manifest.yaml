title: Review a manifest before it is deployed
task: |
  Correct the file `<<file>>`, which will be applied in the namespace `<<namespace>>`. You need not apply it.

  1. Its Pods must meet the `baseline` Pod Security Standard. The container `web` must still find the file that the init container creates. The application needs nothing from the node.
  2. The file must not contain the password. `DB_PASSWORD` must get it from the existing Secret `database`.
checks:
  baseline: The Pods meet the baseline standard and work
  password: The password comes from the Secret
explanation: |
  The baseline standard forbids the node's namespaces, `hostPath` volumes, privileged containers and most added capabilities, also in init containers. An `emptyDir` is enough to share files within a Pod.

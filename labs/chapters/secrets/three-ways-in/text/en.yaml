checks:
  read:
    title: None of them can read db through the API
    proves: The verbs list and watch reveal as much as get.
  exec:
    title: None of them can run commands in the shop's containers
    proves: A command in a container sees that container's Secrets.
  workloads:
    title: None of them can start a Pod in shop
    proves: A workload can use any Secret in its namespace.
  work: { title: All three can still do their work }
  nothing-new: { title: No user gains a new permission }
messages:
  read:
    expected: no request that returns the Secret db
    next: Lists and watches return whole objects. Allow only `get`, and only for the Secret that the user needs.
  exec:
    expected: no access to pods/exec in shop
    next: The shop has the password in a variable, which `kubectl exec` can print. Reading logs does not need that permission.
  workloads:
    expected: no permission to create or change workloads in shop
    next: A Job's Pod can mount any Secret in its namespace. Bind the role only in the namespace where it is needed.
  workloads/system:
    expected: no permission to create Jobs in kube-system
    observed: ci may create Jobs there
    next: A Pod there can run as a controller's ServiceAccount, and some of those may read every Secret.
  work/dana:
    expected: dana can list the Pods in shop and read their logs
    next: She needs `get` and `list` on `pods`, and `get` on `pods/log`.
  work/licensing:
    expected: licensing can get the Secret license
    next: Keep a rule with `get` and that name under `resourceNames`.
  work/ci:
    expected: ci can create a Job in reports
    next: A RoleBinding in `reports` can grant a ClusterRole for that namespace alone.
  nothing-new:
    expected: only permissions that these users had before
    next: Narrow the existing roles and bindings. A ready-made role such as `view` or `edit` grants much more.
hints:
  - Compare each user's permissions with the chapter's table of permissions that lead to Secrets. `kubectl get rolebindings,clusterrolebindings -n shop -o wide` shows where they come from.
  - One user can list, one can run commands in a container, and one can start Pods in every namespace. RBAC has no rule that denies, so you have to remove or narrow what grants these.
  - Remove the rule for `pods/exec` from the Role `support`, delete the RoleBinding `discovery`, and replace the ClusterRoleBinding `job-runner` with a RoleBinding in `reports`.

steps:
  read: |-
    Three users can obtain the Secret `db` in `shop`, and none should. Begin with `licensing`, who only needs to get the Secret `license`.

    `kubectl auth can-i --list -n shop --as=licensing`
  exec: |-
    `dana` works in support, where she looks up Pods and reads their logs. Find how she can reach the password in `db`, and close that path.

    `kubectl auth can-i --list -n shop --as=dana`
  workloads, work: |-
    `ci` only needs to create Jobs in the namespace `reports`. Close its path to `db` too.

    `kubectl auth can-i --list -n shop --as=ci`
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
    happened: A user can still read `db` through the API.
    next: Read `kubectl auth can-i --list -n shop --as=licensing`. What does each verb return?
  exec:
    expected: no access to pods/exec in shop
    happened: A user can still reach the password without reading the Secret.
    next: Where else is the password? Compare that with `kubectl auth can-i --list -n shop --as=dana`.
  workloads:
    expected: no permission to create or change workloads in shop
    happened: A user can still have the cluster fetch the password for them.
    next: Read `kubectl auth can-i --list -n shop --as=ci`. Where does each permission come from?
  workloads/system:
    expected: no permission to create Jobs in kube-system
    observed: ci may create Jobs there
    happened: "`ci` can still create Jobs in `kube-system`."
    next: A Pod there can run as a controller's ServiceAccount, and some of those may read every Secret.
  work/dana:
    expected: dana can list the Pods in shop and read their logs
    happened: "`dana` can no longer find a Pod in `shop` and read its log."
    next: She needs `get` and `list` on `pods`, and `get` on `pods/log`.
  work/licensing:
    expected: licensing can get the Secret license
    happened: "`licensing` can no longer get the Secret `license`."
    next: Keep a rule with `get` and that name under `resourceNames`.
  work/ci:
    expected: ci can create a Job in reports
    happened: "`ci` can no longer create a Job in `reports`."
    next: A RoleBinding in `reports` can grant a ClusterRole for that namespace alone.
  nothing-new:
    expected: only permissions that these users had before
    happened: "Too much is granted: {found}."
    next: Narrow the existing roles and bindings. A ready-made role such as `view` or `edit` grants much more.
facts:
  list: "`licensing` may list Secrets, and a list includes their values."
  exec: "`dana` may run commands in the containers of `shop`."
  jobs: "`ci` may create Jobs in `shop`, whose Pods can mount any Secret there."
hints:
  - Which permissions return a Secret, enter a container that has it, or start a Pod that mounts it? `kubectl get rolebindings,clusterrolebindings -n shop -o wide` shows where they come from.
  - One user can list, one can run commands in a container, and one can start Pods in every namespace. RBAC has no rule that denies, so you have to remove or narrow what grants these.
  - Remove the rule for `pods/exec` from the Role `support`, delete the RoleBinding `discovery`, and replace the ClusterRoleBinding `job-runner` with a RoleBinding in `reports`.

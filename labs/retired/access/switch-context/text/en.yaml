terms:
  - { term: kubeconfig, chinese: kubeconfig 文件 }
  - { term: context, chinese: 上下文 }
checks:
  context:
    title: kubectl works in staging by default
    proves: The current context supplies the cluster, user and namespace.
  deleted:
    title: The staging Pod web is deleted
    proves: The same name refers to different objects in different namespaces.
  original:
    title: The original context still leads to default
    proves: You can switch back with one command.
messages:
  context/current:
    expected: the current context staging
    next: Run `kubectl config get-contexts`. Is staging listed, and which line has the asterisk?
  context/namespace:
    expected: kubectl finds the Pods of staging without -n
    next: Run `kubectl config get-contexts`. The new context needs a cluster, a user and a namespace.
  deleted:
    expected: no Pod web in staging
    next: Run `kubectl get pods -A`. In which namespaces is there still a Pod named web?
  original:
    expected: the context kubernetes-admin@kubernetes still uses default
    next: Set its namespace back to default, and make your changes in the new context.
hints:
  - "`kubectl config get-contexts` shows the names of your cluster and your user, in the columns CLUSTER and AUTHINFO."
  - "`set-context` only creates the context. Select it with `use-context`, and check with `kubectl get pods` before you delete anything."
  - Run `kubectl config set-context staging --cluster=kubernetes --user=kubernetes-admin --namespace=staging`, `kubectl config use-context staging` and `kubectl delete pod web`.

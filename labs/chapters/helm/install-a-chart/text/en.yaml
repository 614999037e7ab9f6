steps:
  release, password: The repository `https://charts.workbook.example` has a ready-made bookstore, the chart `shop`. Add the repository, and install the chart as the release `store`, in a new namespace `store`, with the value `adminPassword=swordfish`.
  redis: The chart also installed Redis, which you do not need. Find its switch with `helm show values`, and upgrade the release.
  replicas: The store opens tomorrow, and expects a crowd. Upgrade the release to three replicas.
checks:
  release:
    title: The release store is deployed in its namespace
    proves: A release is one named installation of a chart.
  replicas:
    title: The release has three ready replicas
    proves: An upgrade with `--set` starts from the chart's defaults, unless you add `--reuse-values`.
  password:
    title: The Pods have the admin password
    proves: Helm stores the values with the release, where `helm get values` shows even a password.
  redis:
    title: The release includes no Redis
    proves: A value can switch a whole part of a chart on or off.
messages:
  release:
    expected: a deployed release named store, of the chart shop, in the namespace store
    observed: "`helm list -n store` shows no such release"
    happened: "`shop` is not yet installed as `store` in the namespace `store`."
    next: After `helm repo add`, `helm install` needs `-n`, `--create-namespace` and `--set`.
  replicas:
    expected: 3 replicas in the release's manifest
    happened: The chart rendered `{found}` from your values, ignoring any name that it does not use.
    next: Compare `helm get values store -n store` with `helm show values` for the chart.
  replicas/ready:
    expected: 3 ready Pods
    happened: The release asks for three replicas, but a different number is ready.
    next: Run `kubectl get deployment,pods -n store`.
  password:
    expected: the password swordfish in the running containers
    happened: The running Pods do not have the password `swordfish`.
    next: Check `helm get values store -n store`. Containers read their environment only when they start.
  redis:
    expected: a release without Redis
    observed: the release includes {found}
    happened: The release still includes Redis.
    next: Use the same nesting as the chart's values. An upgrade with `--set` also forgets earlier values, unless you add `--reuse-values`.
  password/release:
    expected: the same password in Pods that are made from the release's manifest
    observed: only the live objects have it
    happened: Pods recreated from the release's manifest lose the password.
    next: Helm does not record changes made with kubectl. Set the chart's value with `helm upgrade`.
milestones:
  repository:
    gained: Helm now knows the chart repository.
hints:
  - Add the repository with `helm repo add workbook URL`, then run `helm show values workbook/shop`.
  - Pass each setting with `--set NAME=VALUE`, with a dot for a nested name. If the release already exists, use `helm upgrade` and pass all three again.
  - Run `helm install store workbook/shop -n store --create-namespace --set replicaCount=3 --set adminPassword=swordfish --set redis.enabled=false`.

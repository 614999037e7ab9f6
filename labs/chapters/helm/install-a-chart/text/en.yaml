checks:
  release:
    title: The release store is deployed in its namespace
    proves: A release is one named installation of a chart.
  replicas: { title: The release has three ready replicas }
  password: { title: The Pods have the admin password }
  redis:
    title: The release includes no Redis
    proves: A value can switch a whole part of a chart on or off.
messages:
  release:
    expected: a deployed release named store, of the chart shop, in the namespace store
    observed: "`helm list -n store` shows no such release"
    next: Run `helm list -A`, and read the columns NAME, NAMESPACE and STATUS.
  replicas:
    expected: 3 replicas in the release's manifest
    next: Compare `helm get values store -n store` with `helm show values` for the chart. Helm ignores a name that the chart does not use.
  replicas/ready:
    expected: 3 ready Pods
    next: Run `kubectl get deployment,pods -n store`.
  password:
    expected: the password swordfish in the running containers
    next: Check `helm get values store -n store`. Containers read their environment only when they start.
  redis:
    expected: a release without Redis
    observed: the release includes {found}
    next: Compare the nesting in `helm get values store -n store` with that in the chart's values.
  password/release:
    expected: the same password in Pods that are made from the release's manifest
    observed: only the live objects have it
    next: Helm does not record changes made with kubectl. Set the chart's value with `helm upgrade`.
hints:
  - Add the repository with `helm repo add workbook URL`, then run `helm show values workbook/shop`.
  - Pass each setting with `--set NAME=VALUE`, with a dot for a nested name. If the release already exists, use `helm upgrade` and pass all three again.
  - Run `helm install store workbook/shop -n store --create-namespace --set replicaCount=3 --set adminPassword=swordfish --set redis.enabled=false`.

steps:
  release: The repository `https://charts.workbook.example` offers a ready-made bookstore, the chart `shop`. Install it as the release `store`, in a new namespace `store`.
  replicas: Give the release `store` three replicas. The chart's values show what that setting is called.
  password: Keep those replicas, and have the Pods use the admin password `swordfish`, set as a value. A real password belongs in a Secret, because Helm records values.
  redis: The chart also installed a Redis server that you do not need. Take it out of the release, keeping your other settings.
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
    happened: The namespace `store` has no deployed release `store` of the chart `shop`.
    next: Run `helm list -A`, and read the columns NAME, NAMESPACE and STATUS.
  replicas:
    expected: 3 replicas in the release's manifest
    happened: The release does not ask for three replicas.
    next: Compare `helm get values store -n store` with `helm show values` for the chart. Helm ignores a name that the chart does not use.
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
    next: Compare the nesting in `helm get values store -n store` with that in the chart's values.
  password/release:
    expected: the same password in Pods that are made from the release's manifest
    observed: only the live objects have it
    happened: Pods recreated from the release's manifest lose the password.
    next: Helm does not record changes made with kubectl. Set the chart's value with `helm upgrade`.
hints:
  - Add the repository with `helm repo add workbook URL`, then run `helm show values workbook/shop`.
  - Pass each setting with `--set NAME=VALUE`, with a dot for a nested name. If the release already exists, use `helm upgrade` and pass all three again.
  - Run `helm install store workbook/shop -n store --create-namespace --set replicaCount=3 --set adminPassword=swordfish --set redis.enabled=false`.

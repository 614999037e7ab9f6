steps:
  replicas: "`api` runs in staging, from the manifests in `base`. Complete the production overlay and press **Apply**, to run two replicas in the existing namespace `production`."
  image: The base uses `workbook.example/web-app:1.0`. Make production run the tag `2.0`.
  settings: Debug logs are too noisy for production. Set `LOG_LEVEL=warn`, and keep the base's other settings.
  limit: A memory leak in `api` could starve its neighbors. Patch the container `server` with a memory limit of 128Mi.
checks:
  replicas: { title: Two replicas run in production }
  image: { title: They run version 2.0 }
  settings:
    title: Only the log level differs from the base's settings
    proves: An overlay can merge its own entries into a generated ConfigMap.
  limit:
    title: The container has its memory limit
    proves: A patch can change a field for which Kustomize has no shortcut.
messages:
  settings/lost:
    expected: "`CURRENCY=EUR`, as in the base"
    observed: no value
    happened: Production has lost the base's setting `CURRENCY`.
    next: Look at the ConfigMap in `kubectl kustomize overlays/production`. Which `behavior` keeps the base's entries?
  replicas:
    expected: 2 ready Pods of api in the namespace production
    happened: "`api` does not have two ready replicas in `production`."
    next: Run `kubectl get deployments -A`, and look at NAMESPACE and READY.
  image:
    expected: workbook.example/web-app:2.0
    happened: Production runs {found}.
    next: Find the image in `kubectl kustomize overlays/production`. An entry under `images` that matches no image is ignored.
  settings:
    expected: LOG_LEVEL=warn CURRENCY=EUR
    happened: "Reading the container's settings gave: {found}."
    next: Look at the ConfigMap in `kubectl kustomize overlays/production`, and at the name under `envFrom`.
  limit:
    expected: a memory limit of 128Mi
    happened: The memory of `api` is not limited to 128Mi in production.
    next: Look at the container's `resources` in `kubectl kustomize overlays/production`.
hints:
  - The base has the four names that you need, those of the Deployment, the image, the container and the ConfigMap. Add one change at a time, and preview it.
  - Use `namespace`, `replicas`, `images` and `configMapGenerator` for the first three items. The limit needs an entry under `patches`.
  - '`replicas` names `api`, and `images` names `workbook.example/web-app` with `newTag: "2.0"`. The generator `api-settings` needs `behavior: merge`, and the patch names the container `server`.'

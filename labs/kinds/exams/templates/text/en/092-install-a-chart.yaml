title: Install one chart and render another
task: |
  1. Add the Helm repository `<<url>>` as `<<repository>>`.
  2. Install version `<<version>>` of its chart `web` as the release `<<app>>` in a new namespace, `<<elsewhere>>`. Use values to get <<replicas>> replicas and the Service port <<port>>.
  3. Without installing it, write the manifests of the chart `redis` for a release named `<<other>>`, with `<<replicas>>Gi` of persistent storage, to `/opt/answers/cache.yaml`.
checks:
  repository: The repository is configured
  installed: The release runs with its version and values
  rendered: cache.yaml has the manifests, and nothing was installed from them
phrases:
  replicas: "the release's manifests do not have `replicas: <<replicas>>`"
  port: the release's Service does not have the port <<port>>
  release: cache.yaml has no object named `<<other>>-redis`, as this chart and release would have
  storage: cache.yaml has no StatefulSet that claims `<<replicas>>Gi` of storage
explanation: |
  Helm ignores a value that the chart does not use, unless the chart's schema rejects it. Names can change between versions, so run `helm show values` with `--version`. `helm template` renders a chart locally.

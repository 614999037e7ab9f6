title: Upgrade one Helm release and remove another
task: |
  The Helm repository `workbook` is already configured.

  1. Upgrade the release `<<app>>` in the namespace `<<namespace>>` to version `2.0.0` of its chart.
  2. The upgraded release must keep its number of replicas and its page, both through Helm values.
  3. The release `<<other>>` is no longer needed. Find it and uninstall it.
checks:
  upgraded: The release runs chart version 2.0.0
  values: The upgraded release has <<replicas>> replicas and its page
  removed: The release <<other>> is uninstalled
explanation: |
  An upgrade that is given any values forgets the earlier ones by default. `--reuse-values` keeps them, but that is not enough here, because version 2.0.0 renamed `replicaCount` to `replicas`. Compare `helm get values` with `helm show values` before you upgrade. `helm list -A` lists the releases of every namespace.

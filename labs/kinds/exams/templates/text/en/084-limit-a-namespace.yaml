title: Set defaults and limits for a namespace
task: |
  Set these rules for the namespace `<<namespace>>`.

  1. A container that specifies no resources gets a CPU request of `<<request>>m` and a memory limit of `<<limit>>Mi`.
  2. No container may have a memory limit above `<<max>>Mi`.
  3. There may be at most <<pods>> Pods.
  4. The Deployment `<<app>>` must run with the defaults.

  You may replace Pods, but do not change any other existing object.
checks:
  defaults: New containers get the defaults
  maximum: A container's memory is at most <<max>>Mi
  count: The namespace may have <<pods>> Pods
  applied: The Deployment's Pod has received the defaults
phrases:
  maximum: no LimitRange sets this maximum for a container's memory
  quota: no ResourceQuota allows exactly this number of Pods
  old-pod: a Pod of the Deployment has not received a LimitRange's defaults
explanation: |
  This LimitRange applies to each container, and a ResourceQuota to the namespace's total. Both act only at admission, so existing Pods must be replaced. In a LimitRange, `default` is the default limit.

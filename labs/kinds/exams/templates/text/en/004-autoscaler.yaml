title: Scale a Deployment automatically
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` should scale with its load.

  1. Give its container a CPU request of `<<request>>m`.
  2. Create a HorizontalPodAutoscaler named `<<app>>` that keeps it between <<min>> and <<max>> replicas.
  3. Set the target to an average CPU utilization of <<percent>>% per Pod.
  4. Set the stabilization window for scaling down to <<window>> seconds.
checks:
  request: The container requests <<request>>m of CPU
  range: The autoscaler keeps <<min>> to <<max>> replicas
  target: The target is <<percent>>% CPU utilization
  window: Scaling down has a window of <<window>> seconds
phrases:
  target: the autoscaler's `scaleTargetRef` is `{found}`
explanation: |
  Utilization is a percentage of the request, so a utilization target does not work without one. `kubectl autoscale` has no option for `spec.behavior`, which you add afterwards.

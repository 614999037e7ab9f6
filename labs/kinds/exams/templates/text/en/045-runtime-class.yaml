title: Run a workload in another container runtime
task: |
  On the nodes with the label `sandbox=<<handler>>`, containerd has the runtime handler `<<handler>>`.

  1. Create the RuntimeClass `<<class>>` for that handler.
  2. The class itself must restrict its Pods to nodes with that label.
  3. Run both replicas of the Deployment `<<app>>` in the namespace `<<namespace>>` with that class.
checks:
  class: The RuntimeClass names the handler
  scheduling: It selects the nodes that have the handler
  used: Both replicas run with the class
explanation: |
  The kubelet passes the class's `handler` to the runtime through the CRI. At admission, `scheduling.nodeSelector` is merged into the node selector of each Pod that uses the class.

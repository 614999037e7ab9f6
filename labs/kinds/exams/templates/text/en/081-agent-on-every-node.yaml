title: Run an agent on every node
task: |
  Work in the namespace `<<namespace>>`, and do not change the nodes.

  1. Create a workload named `<<other>>` that keeps one Pod on each node, including nodes that join later. Its container uses the image `busybox:1.37`, and must keep running.
  2. Make sure that it runs on every existing node.
  3. The container can read, but not write, its node's directory `<<directory>>` at `<<mount>>`.
checks:
  workload: A DaemonSet runs the container
  everywhere: Both nodes have a ready Pod
  logs: The node's directory is mounted read-only
phrases:
  unready: the DaemonSet has no ready Pod
  restarts: a container has exited and was restarted
explanation: |
  A DaemonSet's Pods automatically tolerate a few built-in taints, but not the control plane's taint or custom ones. `kubectl create` cannot generate a DaemonSet; start from a Deployment's manifest, change its `kind`, and remove `replicas` and `strategy`.

title: Start a static Pod
task: |
  The file `<<manifest>>` on `worker-1` defines a static Pod for the namespace `<<namespace>>`, but the Pod does not appear. You can reach the node with `ssh worker-1`.

  1. Make the kubelet run the Pod from that file, which must stay where it is.
  2. Make sure that the Pod's nginx runs.
checks:
  listed: The kubelet runs the Pod from its file
  running: nginx responds in the Pod
messages:
  source: The Pod follows <<manifest>>, and not a copy of it
explanation: |
  `staticPodPath` in the kubelet's configuration names the directory, and the kubelet reads that setting only when it starts. The Pod in the API is a mirror, so correct the command in the file.

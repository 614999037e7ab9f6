title: Finish a cluster upgrade
task: |
  The control plane has been upgraded, and `worker-1` is drained but still runs the previous minor release. You can reach it with `ssh worker-1`.

  1. Install exactly the control plane's version of kubeadm there, and upgrade the node's configuration with it.
  2. Make the node run that version of the kubelet.
  3. Leave both packages held, and return the node to service.
checks:
  kubeadm: kubeadm has version <<new>>, and has upgraded the node
  kubelet: The node runs kubelet <<new>>
  finished: The node is schedulable, and the packages are held
messages:
  configuration: kubeadm upgrade node has run on worker-1
phrases:
  not-upgraded: kubeadm <<new>> is installed, but this version has not upgraded the node's configuration
explanation: |
  Each minor release has its own package repository, so change the source list first. Without a version, apt installs the newest patch release, which is not the one that the control plane runs.

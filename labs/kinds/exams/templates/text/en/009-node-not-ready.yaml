title: Bring a node back
task: |
  One node of the cluster is `NotReady`. You can reach each node with `ssh NODE`.

  1. Find the cause and make the node `Ready` again.
  2. Make sure that its kubelet also runs after a reboot.
checks:
  ready: The node is Ready
  lasting: The kubelet runs after a reboot
explanation: |
  Begin with `systemctl status kubelet` and the end of `journalctl -u kubelet`, which names what the kubelet cannot find or reach. The status also shows that the unit is `disabled`, so it would not start at boot.

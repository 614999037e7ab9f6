title: Connect Pods on two nodes
task: |
  Since the operating system of one node was reconfigured, the Pod `<<app>>` in the namespace `<<namespace>>` cannot reach port 80 of the Pod `<<other>>` by its IP address. You can reach each node with `ssh NODE`. Do not change any Kubernetes object.

  1. Write the name of the faulty node to `/opt/answers/node.txt` on this host.
  2. Restore the connection.
  3. Make sure that the node's saved settings cannot bring the fault back.
checks:
  node: node.txt names the faulty node
  connected: The Pods can connect
  lasting: The saved settings keep forwarding on
explanation: |
  A node routes its Pods' packets, which needs `net.ipv4.ip_forward = 1`. The files in `/etc/sysctl.d` are read in alphabetical order and the last value wins, so correct the file that turns it off.

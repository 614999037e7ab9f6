title: A node without kube-proxy
change: kube-proxy was limited to the nodes with the label `example.com/managed`, but `<<node.other>>` did not get that label.
exposedBy: The database's Pod was replaced, and got a new address.
explanation: >-
  kube-proxy only writes rules, and the kernel keeps them when it stops. So `<<node.other>>` worked for hours with frozen rules, until an
  endpoint changed. From then on, its Pods were sent to the database's old address. The DaemonSet looked complete, because it wanted only
  two Pods. Compare that number with the number of nodes.
diagnosis:
  - Only one Pod of the API cannot connect to the database.
  - That Pod runs on `<<node.other>>`.
  - kube-proxy runs on two of the three nodes, because of its node selector.
wrong:
  restart: New Pods meet the same fault, so it is not in the Pods. Compare the places where the working and the failing ones run.

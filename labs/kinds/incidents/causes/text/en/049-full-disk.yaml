title: A file that fills a node's disk
change: A debugging session on `<<node.db>>` left 85 GiB in `<<file>>`.
explanation: >-
  The free space fell below the kubelet's eviction threshold. Evicting Pods cannot free a file of the node, so the kubelet evicted one after
  another, and the node's taint kept their replacements away. The database's volume is on that node. Remove the file. The node reports
  `DiskPressure` for five more minutes, so that the condition does not flap.
diagnosis:
  - Pods were evicted because a node is short of disk space.
  - That node is tainted, so the database cannot return to it.
  - One file takes up the space.
wrong:
  remove-the-taint: That taint reflects a condition of the node, and the control plane puts it back for as long as the condition lasts.

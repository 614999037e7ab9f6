title: A kubelet that cannot start
change: A configuration update on `<<node.db>>` renamed the kubelet's `clientCAFile` to a file that does not exist, and restarted the kubelet.
explanation: >-
  The kubelet exited at every start. Its containers kept running, so nothing happened until the node had missed its heartbeats for 50
  seconds. The node lifecycle controller then marked the node's Pods as not ready, which removed them from their Services. The database has
  only one replica, whose volume is on that node. Correct the path and restart the kubelet.
diagnosis:
  - One node has stopped reporting.
  - Its kubelet exits because a file is missing.
  - The file has another name.
wrong:
  force-delete: A forced deletion removes only the API object. The replacement needs the same volume, so it cannot run anywhere else.
  delete-node: Deleting the Node object repairs nothing on the machine, and the volumes on it cannot move.

title: An API server that cannot reach etcd
change: An edit of the API server's static Pod manifest set the port in `--etcd-servers` to <<port>>.
explanation: >-
  The API server cannot start without etcd. Running Pods and Services do not need it, but this application reads its settings from the API
  server for every request. Without kubectl, the evidence is on the control plane node, where `crictl` shows the container's log. Correct
  the port, and the kubelet starts the API server again.
diagnosis:
  - The API server is down.
  - It exits because it cannot connect to etcd.
  - etcd serves its clients on another port.
wrong:
  restart-the-kubelet: The kubelet was doing its job. It starts the same containers from the same files after a restart.

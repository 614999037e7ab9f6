title: A server that listens only on the loopback address
change: A security scanner complained that the API listens on all addresses, so `LISTEN_ADDRESS` was set to `127.0.0.1`.
exposedBy: The API was restarted, and read its environment again.
explanation: >-
  Only processes in the same Pod can reach its loopback address. The kubelet's probes, like the Service, use the Pod's IP address and were
  refused, so the new Pod never became ready. Listen on `0.0.0.0`, and limit the clients with a NetworkPolicy.
diagnosis:
  - The new Pod refuses its probes, although the port is right.
  - It listens on another address than the old Pods.
  - That address comes from the ConfigMap.
wrong:
  roll-back: A rollback restores only the Pod template, and none of the objects that the template refers to.

title: Correct findings on a kubelet
task: |
  A security review of the kubelet on `worker-1` asks for these changes.

  1. A request without credentials must get the status 401.
  2. A request with the token of a ServiceAccount that has no permissions must get the status 403.
  3. The read-only port must be off.
  4. Only root may read or write the kubelet's configuration file.

  `kubectl logs` must still work for the Pod `<<app>>` in the namespace `<<namespace>>`.
checks:
  anonymous: Anonymous requests get 401
  authorized: Requests without permission get 403
  port: The read-only port is off
  file: Only root has access to the configuration
  logs: The API server can still read logs
explanation: |
  The kubelet reads its configuration only when it starts, and a flag, such as one in `/etc/default/kubelet`, overrides the file. In the mode `Webhook`, it asks the API server whether a client is permitted.

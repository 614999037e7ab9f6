title: A short name for a Service in another namespace
change: The API's `WORKER_URL` was shortened to `http://<<worker>>/jobs`, to match its other addresses.
exposedBy: The API was restarted, and read its environment again.
explanation: >-
  A Pod's search list completes a short name with the Pod's own namespace. The worker's Service is in `<<workerNs>>`, so the name did not
  exist. Write `<<worker>>.<<workerNs>>`, or add a Service of type ExternalName that points there.
diagnosis:
  - The API cannot resolve one name.
  - That Service exists, but in another namespace.
  - The search list does not include that namespace.
wrong:
  local-service: A Service selects only Pods in its own namespace, so this one has no endpoints.

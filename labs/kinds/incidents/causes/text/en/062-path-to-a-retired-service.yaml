title: A second Ingress that claims one path
change: An outdated directory of manifests was applied. It brought back the Ingress and the Service of the retired `<<old>>`, but no Pods.
explanation: >-
  The controller merges all Ingresses of a host, and the longest matching path wins. So `<<secondPath>>` went to a Service without
  endpoints, and the controller answered 503 itself. Those requests never reached the front end, whose logs and error ratio stayed clean
  while its request rate halved. Measure errors at the entry point too.
diagnosis:
  - The response comes from the Ingress controller, not from nginx.
  - A second Ingress has a longer path for the same host.
  - Its Service has no endpoints.
wrong:
  straight-to-the-api: The API admits only the front end. Send this path the same way as the one that works.

title: A new service without the old one's permission
change: "`<<part>>` was split off from the API, with its own ServiceAccount and NetworkPolicies. It got no traffic yet."
exposedBy: The front end was changed to send `<<secondPath>>` to `<<part>>`.
explanation: >-
  The new Deployment runs the same code, which reads a ConfigMap for each request, but no RoleBinding named its ServiceAccount. Its probes
  do not run that code, so it was ready for hours without ever having worked. Send a real request to a new service before you route
  customers to it.
diagnosis:
  - Another Deployment serves this path.
  - The API server refuses its ServiceAccount.
  - Only the API's own ServiceAccount is bound to the Role.
wrong:
  built-in-role: That role grants far more than the application needs. Grant only what the error names.

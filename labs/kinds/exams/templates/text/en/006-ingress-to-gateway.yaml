title: Replace an Ingress with a Gateway
task: |
  Move the site that the Ingress `<<app>>` in the namespace `<<namespace>>` serves to the Gateway API.

  1. In that namespace, create the Gateway `<<app>>` of the class `workbook`, with an HTTP listener on port 80.
  2. Attach an HTTPRoute that routes the same host and paths as the Ingress, and no other host.
  3. Then delete the Ingress.
checks:
  gateway: The Gateway listens for HTTP on port 80
  routes: The Gateway routes the same host and paths
  removed: An HTTPRoute has replaced the Ingress
phrases:
  gateway: the Gateway's `spec` is `{found}`
  route: the namespace has no HTTPRoute
explanation: |
  The Gateway defines the listener, and the HTTPRoute holds the host and the rules. `pathType: Prefix` becomes `type: PathPrefix`. Test with `curl -H 'Host: <<site>>'` and the address from `kubectl get gateway`.

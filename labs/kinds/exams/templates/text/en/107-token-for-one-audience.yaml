title: Give a Pod a token for one audience
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` must identify itself to an external service. It does not use the Kubernetes API.

  1. New Pods that use the namespace's `default` ServiceAccount must get no token unless they ask for one.
  2. The Deployment's Pods must have a token of the ServiceAccount `<<app>>` at `/var/run/identity/token`, for the audience `<<audience>>` and valid for <<minutes.text>> minutes.
  3. They must not have the usual token for the API server.
checks:
  default: The default ServiceAccount mounts no token
  audience: The token has that account, audience and lifetime
  automatic: The token for the API server is not mounted
explanation: |
  The kubelet requests a projected token and renews it. The API server refuses a token for another audience, so the external service cannot use it against the cluster. `automountServiceAccountToken` affects only the usual token.

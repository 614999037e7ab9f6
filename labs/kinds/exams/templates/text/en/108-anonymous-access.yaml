title: Restrict access to the API server
task: |
  1. Anonymous users have been given permission to list Pods. Revoke it.
  2. Make the API server answer anonymous requests with the status 401, except for `/livez` and `/readyz`.
  3. Prevent kubelets from setting labels with the prefix `node-restriction.kubernetes.io/` on their Nodes.

  Those two paths must keep working without credentials, and the group `<<other>>-team` must keep its permissions. The API server runs on `control-plane`.
checks:
  revoked: Anonymous users have no permission to list Pods
  anonymous: Other anonymous requests get 401
  nodes: A kubelet cannot set a restricted label
  probes: The health checks work without credentials
  team: The group keeps its permissions
explanation: |
  The kubelet's probes are anonymous, so `--anonymous-auth=false` makes them fail. An `AuthenticationConfiguration` can limit anonymous access to some paths instead, but the API server does not start if it also has that flag or any `--oidc-*` flag. `kubeadm join` with a token also needs the path of the ConfigMap `cluster-info`, and a load balancer may need `/healthz`. The admission plugin `NodeRestriction` limits what a kubelet may change.

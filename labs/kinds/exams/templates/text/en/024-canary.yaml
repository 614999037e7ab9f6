title: Release a canary
task: |
  In the namespace `<<namespace>>`, the Service `<<app>>` sends all requests to the Deployment `<<app>>`, which must keep its image.

  1. Create the Deployment `<<app>>-canary`, which is like it but runs `nginx:1.28`.
  2. Run <<split.total>> Pods in total, of which <<split.percent>>% are canaries.
  3. Make the Service distribute its requests over all of them.
checks:
  canary: The canary Deployment runs nginx:1.28
  replicas: <<split.canary>> of <<split.total>> ready Pods are canaries
  traffic: The Service leads to all <<split.total>> Pods
  stable: The stable Deployment keeps its image
explanation: |
  By default, kube-proxy selects an endpoint at random for each connection, so the replica counts set the approximate share. The Service's selector must contain only labels that both Deployments' Pods have.

title: Route two paths with an Ingress
task: |
  In the namespace `<<namespace>>`, create the Ingress `<<app>>` for the host `<<site>>` only. The cluster's Ingress controller listens on `203.0.113.10`.

  1. Requests for exactly `<<path>>` go to the Service `<<other>>`.
  2. Requests for every other path go to the Service `<<app>>`.
checks:
  exact: Only <<path>> itself reaches <<other>>
  rest: The other paths of this host reach <<app>>
explanation: |
  A backend names the port of the Service, not that of the Pod. In `kubectl create ingress`, a path that ends with `*` gets `pathType: Prefix`, and any other gets `Exact`.

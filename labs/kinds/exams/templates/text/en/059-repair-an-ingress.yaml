title: Repair an Ingress
task: |
  The Ingress `<<app>>` in the namespace `<<namespace>>` should serve the host `<<app>>.example`, but every request fails. Do not change any other existing object.

  1. Make the cluster's Ingress controller, which listens on `203.0.113.10`, accept the Ingress.
  2. Requests must reach the Pod `<<app>>`, except those in step 3.
  3. Requests for `<<path>>` and everything below it must reach the Pod `<<other>>`.
checks:
  class: The Ingress has the controller's address
  site: The site reaches <<app>>
  path: <<path>> and the paths below it reach <<other>>
explanation: |
  An Ingress without an address usually names a class that no controller serves. Then compare each backend with the names and ports in `kubectl get services`, and check the path's type.

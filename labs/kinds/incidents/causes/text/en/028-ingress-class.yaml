title: An Ingress that no controller serves
change: The Ingress was updated from another cluster's manifest, which names the class `<<class>>`.
explanation: >-
  A controller serves only the Ingresses of its own class, so this one dropped the route and returned 404 for the host. The API server does
  not check that a class exists, and the front end logged nothing because no request reached it. Name a class that `kubectl get ingressclasses` lists.
diagnosis:
  - The Ingress controller responds, but it has no route for the request.
  - The Ingress asks for the class `<<class>>`.
  - The cluster's only class has another name.
wrong:
  load-balancer: That opens a second entry point with another address. The customers still use the old one.

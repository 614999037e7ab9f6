terms:
  - { term: Pod, chinese: 容器组 }
  - { term: sidecar, chinese: 边车容器 }
  - { term: replica, chinese: 副本 }
steps:
  databases: A bookstore's Deployment `shop` runs a web server and its database in the same Pod. Now it needs more web servers.
  traffic: The Service `shop` sends clients to the web server in that shared Pod.
  pairs: Several reasons may be right.
predictions:
  databases:
    ask: How many database containers run after `kubectl scale deployment shop --replicas=3`?
  traffic:
    ask: With one replica, the database breaks and is no longer ready, while the web server stays healthy. What do clients of the Service get?
    options:
      served: responses from the web server
      refused: errors instead of responses
  pairs:
    ask: Does each pair belong in the same Pod, and why?
    options:
      place: placement
      why: reason
      same: same Pod
      separate: separate Pods
      scale: "scaling: they need different replica counts"
      failure: "failure: one must outlive the other"
      files: "files: one needs the other's local files"
      network: "network: one must be on the other's localhost"
      web-database: a web server and its database
      app-log-shipper: an application and the shipper of its log files
      app-proxy: an application and a proxy that intercepts its traffic
      api-worker: an API and a worker that takes jobs from a queue
      cache-api: a shared cache and the API that fills it
      app-reloader: an application and a helper that rewrites its configuration file
checks:
  databases:
    title: "Prediction: the number of databases"
    proves: Kubernetes scales whole Pods, and every replica contains all of the containers.
  traffic:
    title: "Prediction: what clients get when the database fails"
    proves: A Pod is ready only when all of its containers are ready.
  place:
    title: The placement of each pair
    proves: Containers belong together only if they need shared files or a shared localhost.
  why:
    title: The reason for each placement
    proves: Scaling and failure argue for separate Pods. Files and localhost argue for one.
messages:
  databases:
    expected: "{expected}"
    observed: you answered {answered}
    next: Every replica contains both containers. Scale the Deployment and count the Pods with `kubectl get pods`.
  databases/only-web:
    expected: "{expected}"
    observed: you answered {answered}, as if only the web server were scaled
    next: A single container cannot be scaled. Each new Pod brings another database with separate data, so count the Pods.
  traffic/served:
    expected: errors instead of responses
    observed: "you predicted: responses"
    next: One unready container makes the whole Pod unready, and a Service sends traffic only to ready Pods. Consider how many ready Pods remain.
  place:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Ask whether the two could work from different nodes. If they could, they belong in separate Pods.
  place/one-app:
    expected: "{row}: {expected}"
    observed: "you answered: same Pod"
    next: They are parts of one application, but they need to scale and fail independently. Ask whether every new replica of one should bring another replica of the other.
  place/files:
    expected: "{row}: {expected}"
    observed: "you answered: separate Pods"
    next: The shipper reads files that the application writes. Ask how it would reach them from a Pod on another node.
  why:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Imagine the opposite placement, and choose the reason that describes what would go wrong.
story:
  scaled: the Deployment is scaled to three replicas
hints:
  - Picture three replicas of the Pod. Then picture one of its two containers crashing.
  - Use one Pod when a container needs the other's files or localhost. Use two when they must scale or fail independently.
  - Three databases run, and clients get errors. The database, the worker and the cache get separate Pods (scaling or failure). The log shipper and the configuration helper (files) and the proxy (network) share the application's Pod.
simplified:
  - Both containers run the same sample application. Only the port marks one as the database.

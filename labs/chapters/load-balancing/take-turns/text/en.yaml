level:
  learned: A headless Service gives nginx the Pods' own addresses, which it takes in turn. That is fair, until one Pod is slow.
checks:
  takes-turns: { title: The Pods take turns }
  served: { title: Every order reaches a Pod }
messages:
  takes-turns:
    expected: each Pod in turn
    observed: a load of {most} on one Pod
    happened: The Service picked at random, and gave one Pod {most} orders.
    next: Without a cluster IP, the name `pods` resolves to the Pods' own addresses.
  served:
    expected: a response to every order
    observed: "{failed} failed"
    happened: nginx reached no Pod, so {failed} orders failed.
    next: A cluster IP accepts only the `port` of its Service, and the selector must match the Pods.
  served/port:
    expected: a response to every order
    observed: "{failed} failed"
    happened: nginx now calls the Pods directly, but on the wrong port.
    next: Without a cluster IP, the Service's ports translate nothing. Which port does `proxy_pass` need now?
hints:
  - "After `clusterIP: None`, nothing turns port 80 into 8080. Change the port in `proxy_pass`."
simplified:
  - A cluster IP cannot be changed, so each test creates the Service again, and reloads nginx.
  - nginx looks the name up once, so these addresses would not survive a rollout.
  - The limit stands for what one Pod can handle. A simulated Pod does not slow down above it.

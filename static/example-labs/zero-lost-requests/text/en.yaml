checks:
  no-lost:
    title: No request fails
  in-time:
    title: The rollout ends within three minutes
  never-fewer:
    title: The Service never has fewer than four ready Pods
  same-app:
    title: The application is unchanged
messages:
  no-lost:
    expected: no failed requests
    next: A new Pod must not get requests before it listens, and an old one must keep serving until kube-proxy has removed it.
  in-time:
    expected: only new Pods
    next: A pause of a few seconds before a Pod stops is enough.
  never-fewer:
    expected: at least four ready Pods at all times
    next: Look at `maxUnavailable` in the Deployment's strategy.
  same-app:
    expected: four replicas with the original image, command and environment
story:
  late-1: kube-proxy on worker-1 starts to learn of changes two seconds late
  late-2: kube-proxy on worker-2 starts to learn of changes half a second late
  rollout: the rollout starts

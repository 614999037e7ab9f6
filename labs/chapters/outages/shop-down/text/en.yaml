steps:
  pages, platform, same: |-
    `reviews` is back after a short outage, but most pages of `storefront` still fail. The shop's team cannot change its settings before tomorrow, so it is up to you, who run the cluster, to bring it back.

    `kubectl get --raw /api/v1/namespaces/default/services/storefront:8080/proxy/`
checks:
  pages:
    title: The shop serves its pages steadily
    proves: Once lookups keep succeeding, the retries end, and the load falls back to normal.
  platform: { title: The cluster's own services are healthy }
  same: { title: "The shop keeps its settings, its replicas and its reviews" }
messages:
  pages:
    expected: at most 8 failed requests in 40 seconds
    happened: "Customers still get errors: {found}."
    next: Read `kubectl logs deployment/storefront`, and follow its error to the component that fails.
  platform:
    expected: all Pods in `kube-system` are ready
    observed: some are missing or not ready
    happened: Some Pods in `kube-system` are missing or not ready.
    next: "`kubectl describe pod` shows how a container's last run ended."
  same:
    expected: at least two replicas of the storefront, with its image, variables and DNS settings as they were
    observed: one of these was changed
    happened: "`storefront` no longer has two replicas with its original image, variables and DNS settings."
    next: Restore them, and repair the part of the cluster that fails.
  same/reviews:
    expected: the Service `reviews` responds
    observed: it does not
    happened: The Service `reviews` does not respond.
    next: Bring it back, because the pages need its star ratings.
  same/selector:
    expected: the Service `storefront` selects the storefront's Pods
    happened: "The Service `storefront` no longer selects `app: storefront`."
    next: Restore its selector.
facts:
  dns: The shop depends on CoreDNS, whose Pods have been restarting.
hints:
  - "`kubectl logs deployment/storefront` shows the error and the request rate. Then look at `kubectl get pods -n kube-system`."
  - Failed requests are retried, so a CoreDNS Pod that comes back meets four times the usual queries, and often meets them alone. Either it must withstand that, or the load must stop until it is back.
  - Run `kubectl set resources deployment coredns -n kube-system --limits=memory=1Gi`.

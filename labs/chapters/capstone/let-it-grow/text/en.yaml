steps:
  storm, idle: In a storm, everyone checks the timetable. Edit the autoscaler and the container's `resources`, so that two idle replicas grow to at most four under load, and press **Apply**.
  limit: One replica must not be able to fill its node. Give the container in `ferry.yaml` a memory limit.
  count: Someone will apply `ferry.yaml` in the middle of a storm. Make sure that this does not shrink the site.
checks:
  storm:
    title: The site grows under load, to at most four replicas
    proves: Utilization is measured against the CPU request.
  limit: { title: The container has a memory limit }
  count:
    title: The manifest leaves the replica count to the autoscaler
    proves: A manifest that states a count restores it at every apply.
  idle: { title: The idle site runs two up-to-date replicas }
simplified:
  - To keep this step small, its cluster has no Ingress controller and no NetworkPolicy.
messages:
  storm/maximum:
    expected: one autoscaler, with a maximum of 4
    happened: The site does not have a single autoscaler that stops at four replicas.
    next: Read MAXPODS in `kubectl get hpa`.
  storm:
    expected: more than 2 replicas after 40 seconds of load
    happened: After 40 s of load, the site had not grown beyond two replicas.
    next: Read TARGETS in `kubectl get hpa`, and the conditions in `kubectl describe hpa`.
  storm/stays:
    expected: the site shrinks again after a storm
    happened: In a test, the site kept four idle replicas, even without a stabilization window.
    next: Read Metrics and Behavior in `kubectl describe hpa`, and `behavior` in `autoscaler.yaml`.
  limit:
    expected: a memory limit on the container
    happened: The container can use as much memory as it likes.
    next: Run `kubectl top pods` to see how much the server uses.
  count:
    expected: no replica count in ferry.yaml
    happened: Applying `ferry.yaml` would overrule the autoscaler.
    next: Which field do both of them set?
  idle:
    expected: 2/2 replicas when idle
    happened: The idle site did not settle at two ready, up-to-date replicas.
    next: Read TARGETS and MINPODS in `kubectl get hpa`, and check `kubectl get pods` for failing Pods.
  idle/shrinks:
    expected: the site returns to 2 replicas after a storm
    observed: scaling down is disabled
    happened: After a storm, the site would never shrink again.
    next: Read Behavior in `kubectl describe hpa ferry`.
facts:
  request: The container has no CPU request, so its utilization cannot be computed.
hints:
  - Apply the files as they are, wait a minute, and run `kubectl describe hpa ferry`. What is it missing?
  - A percentage needs a CPU request that is well above the idle usage. The autoscaler has both bounds, so the Deployment needs no count of its own.
  - "Request `cpu: 100m`, limit `memory: 64Mi`, and delete `replicas` from `ferry.yaml`. Set `minReplicas: 2` and `maxReplicas: 4`."

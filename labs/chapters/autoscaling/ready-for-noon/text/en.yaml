terms:
  - { term: HorizontalPodAutoscaler, chinese: 水平自动伸缩 }
  - { term: requests, chinese: 资源请求 }
steps:
  autoscaler: Every noon, a colleague scales the Deployment `shop` by hand. Add an HPA named `shop` to `shop.yaml`, for 2 to 5 replicas at 50% CPU utilization, and press **Apply**.
  grows: |-
    It is noon, and each Pod uses the 200m of CPU that it is meant to reserve. Find out what the HPA still needs to grow `shop` to five replicas.

    `sleep 60; kubectl describe hpa shop`
  release: The team applies `shop.yaml` with every release. Make sure that this does not undo the HPA's work.
checks:
  autoscaler:
    title: An HPA keeps shop between 2 and 5 replicas, at 50% CPU
    proves: An HPA names a workload, a range and a target.
  grows:
    title: shop grows to five replicas that reserve 200m each
    proves: With a request to divide by, the HPA sees 100% utilization and adds Pods.
  release:
    title: Applying the file again leaves the replica count alone
    proves: The HPA is the only owner of the replica count.
  same-app:
    title: The container keeps its image and its arguments
    proves: The application is the same, and only the number of replicas changed.
messages:
  autoscaler:
    expected: an HPA named shop that targets the Deployment shop
    happened: No HPA named `shop` scales the Deployment `shop`.
    next: Run `kubectl get hpa`, and read the NAME and REFERENCE columns.
  autoscaler/range:
    expected: between 2 and 5 replicas
    happened: The HPA's range is not 2 to 5 replicas.
    next: Read the MINPODS and MAXPODS columns of `kubectl get hpa`.
  autoscaler/target:
    expected: a target of 50% CPU utilization
    happened: The HPA has a target other than 50% CPU utilization.
    next: Read the number after the slash in the TARGETS column of `kubectl get hpa`.
  grows:
    expected: 5 ready replicas
    happened: "`shop` did not settle at five ready replicas."
    next: Wait a minute, then read `Metrics` and `Conditions` in `kubectl describe hpa shop`. Its events may be older than your change.
  grows/request:
    expected: a CPU request of 200m in every Pod
    happened: "`shop` grew, but its Pods do not reserve exactly 200m each."
    next: Compare `Requests` in `kubectl describe pods` with what a Pod is meant to reserve.
  release:
    expected: the replica count that the check set before it applied your file again
    observed: applying the file set it to {found}
    happened: "Applying the file again overwrote the replica count: {found}."
    next: Read the Deployment in `shop.yaml`. Where does that number come from?
  same-app:
    expected: the image vish/stress with its original arguments
    happened: "`shop` no longer runs `vish/stress` with its original arguments."
    next: 'Restore the image and `args: [-cpus, "0.2"]`.'
  autoscaler/down:
    expected: an HPA that also removes replicas after noon
    observed: scaling down is disabled
    happened: The HPA would never remove the extra replicas after noon.
    next: Read `Behavior` in `kubectl describe hpa shop`.
  grows/stays:
    expected: an HPA that also removes replicas after noon
    happened: When a test ended the load, `shop` kept five replicas, even without a stabilization window.
    next: Read the HPA's `behavior` in `shop.yaml`.
phrases:
  other-target: another metric or another target
facts:
  request: The container has no CPU request, so its utilization cannot be computed.
hints:
  - Add an `autoscaling/v2` HorizontalPodAutoscaler after a `---` line. Apply it, wait a minute, and read `kubectl describe hpa shop`.
  - Utilization is a percentage of something that this container does not have yet. And one field of the Deployment competes with the HPA.
  - "Give the container `resources.requests.cpu: 200m`, delete the line `replicas: 2`, and add an HPA with `minReplicas: 2`, `maxReplicas: 5` and `averageUtilization: 50`."
simplified:
  - Each Pod has a fixed usage. Real replicas would share the load.

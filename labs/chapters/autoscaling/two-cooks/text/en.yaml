terms:
  - { term: VerticalPodAutoscaler, chinese: 垂直自动伸缩 }
  - { term: HorizontalPodAutoscaler, chinese: 水平自动伸缩 }
steps:
  replicas: Two `render` Pods each request 400m and always use 200m. `autoscalers.yaml` adds an HPA (60%, 2 to 8 replicas) and a VPA that gives new Pods about 25% more than they use, just before a release.
  why: After the release, `render` gets more replicas, although the new version does the same work.
  calm: The two autoscalers work against each other, and you pay for the extra Pods. Edit `autoscalers.yaml` and press **Apply**, so that such a release stays at two replicas.
predictions:
  replicas:
    ask: With the original autoscalers.yaml, how many replicas does `render` have four minutes after the release?
  why:
    ask: What causes that result?
    options:
      more-work: Each Pod's CPU usage changed
      requests-fell: Each Pod's CPU request changed
      vpa-adds: The VPA set the replica count
checks:
  replicas:
    title: The replica count
    proves: Utilization stays above the target, so the HPA climbs to its maximum.
  why:
    title: The cause
    proves: The VPA lowers the request, which raises utilization without any more work.
  calm:
    title: The same usage keeps two replicas
    proves: The request that the HPA divides by no longer changes.
  follows:
    title: A release that uses 350m per Pod still gets more than two replicas
    proves: The HPA still responds to real load.
  both:
    title: The HPA and the VPA both still exist
    proves: They can coexist if they do not both act on the same resource.
  advice:
    title: The VPA still produces a recommendation for render
    proves: A recommendation is useful even when it is not applied automatically.
messages:
  replicas:
    expected: "{expected}"
    observed: you answered {answered}
    next: Work out the new request, then the utilization, then the HPA's next size. Does adding a Pod lower utilization for this application?
  replicas/stays:
    expected: "{expected}"
    observed: you answered {answered}, which is unchanged
    next: The VPA gives new Pods a request of about 250m. Calculate 200m as a percentage of that, and compare it with the target.
  why/more-work:
    expected: the request changed
    observed: "you answered: the usage changed"
    next: Each Pod uses 200m before and after the release. Look at the other part of the utilization ratio.
  why/vpa-adds:
    expected: the request changed
    observed: "you answered: the VPA"
    next: A VPA changes requests, not replica counts. Consider how that affects the HPA's calculation.
  calm:
    expected: 2 replicas for the same usage
    observed: "{replicas}, each requesting {request}"
    happened: After the release, the same work did not stay on two replicas, and each requested {request}.
    next: Compare the new Pods' request with the 400m in `render.yaml`. Which autoscaler changed it, and what does the other one divide by?
  calm/new-pods:
    expected: 2 replicas for the same usage
    observed: "{replicas}, each requesting {request}"
    happened: After the release, the same work did not stay on two replicas, and each requested {request}.
    next: Compare the request of a Pod from before the release with one from after it. Which Pods does your `updateMode` still change?
  follows:
    expected: more than 2 replicas when each Pod uses 350m
    observed: "{replicas}"
    happened: A release that really needs more CPU no longer gets more replicas.
    next: Read the TARGETS and MAXPODS columns of `kubectl get hpa`. Can this HPA still react to CPU usage?
  both:
    expected: an HPA and a VPA named render
    observed: "missing: {missing}"
    happened: One of the two autoscalers is gone.
    next: Keep both objects, and divide the resources between them instead of deleting one.
  advice:
    expected: a recommendation in the VPA’s status
    observed: none
    happened: The VPA no longer recommends anything for `render`.
    next: Read `kubectl describe vpa render`. Which containers and resources does your policy leave to the VPA?
story:
  release: a new version with the same usage is released
  heavier: a new version that uses 350m per Pod is released
  ReplicaSetScaled: "{object}: {set} goes from {from} to {to}"
  ResourcesRecommended: the VPA recommends {recommendation}
hints:
  - The HPA divides usage by the request. Which of those does the VPA change?
  - 200m out of 400m is 50%, but out of about 250m it is 80%. Extra Pods use 200m too, so the HPA never reaches its target.
  - 'The HPA reaches 8 because the request changed. Give the VPA a resourcePolicy with containerPolicies for containerName "*" and controlledResources: [memory].'
simplified:
  - Each Pod has a fixed usage. When real replicas share the load, the conflict develops more slowly.

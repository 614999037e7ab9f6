terms:
  - { term: HorizontalPodAutoscaler, chinese: 水平自动伸缩 }
  - { term: requests, chinese: 资源请求 }
  - { term: stabilization window, chinese: 稳定窗口 }
predictions:
  sizes:
    ask: How many replicas does each Deployment have after the first pass?
    options:
      replicas: replicas
      busy: "busy: 3 Pods use 70m and request 100m. Target 50%"
      nearly: "nearly: 3 Pods use 54m and request 100m. Target 50%"
      limited: "limited: 2 Pods use 200m, request 250m and have a limit of 1 CPU. Target 40%"
      two-metrics: "two-metrics: 2 Pods use 50m and 60Mi, and request 100m and 50Mi. Targets: CPU 50%, memory 80%"
      capped: "capped: 3 Pods use 100m and request 100m. Target 20%, maxReplicas 4"
      careful: "careful: 3 Pods use 100m and request 100m. Target 50%, and a policy adds at most one Pod per minute"
      idle: "idle: 3 Pods use 10m and request 100m. Target 50%"
      idle-hasty: "idle-hasty: like idle, but with a scale-down stabilization window of 0"
      no-requests: "no-requests: 2 Pods use 200m and have no requests. Target 50%"
      one-waits: "one-waits: 2 Pods request 100m. One uses 100m, and the other is Pending. Target 50%"
checks:
  ratio:
    title: busy, nearly and limited
    proves: The HPA compares usage with requests, rounds up, and ignores differences within 10%.
  bounds:
    title: two-metrics, capped and careful
    proves: The largest result wins, subject to the maximum and the scaling policies.
  patience:
    title: idle and idle-hasty
    proves: Scaling down waits for the stabilization window.
  doubt:
    title: no-requests and one-waits
    proves: The HPA acts cautiously when information is missing.
messages:
  ratio:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Divide utilization by the target. If the ratio is outside 0.9 to 1.1, multiply it by the replica count and round up.
  ratio/rounds-down:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: 3 × 70 ÷ 50 is 4.2. Four Pods would still be above the target, so the HPA rounds up.
  ratio/every-change-counts:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: 54 ÷ 50 is 1.08, which is within the HPA's 10% tolerance, so nothing changes.
  ratio/share-of-limits:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Utilization is relative to the request, not the limit. Recalculate with 200m out of 250m.
  bounds:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Calculate each metric separately and take the largest result. Then apply maxReplicas and any scaling policy.
  bounds/one-metric-decides:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Memory is at 120% of its request, against a target of 80%. Calculate that metric too, and take the larger result.
  bounds/always-enough:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: That is the formula's result, but this HPA has a maximum or a policy that limits it. Apply that limit.
  patience:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: The formula gives a smaller size for both. Check which of the two has a stabilization window that delays it.
  patience/shrinks-at-once:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: The HPA uses its highest recommendation from the last five minutes, and a new HPA counts the current size as one.
  doubt:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Utilization needs a request. For the Pod that is Pending, see the last rule in the task.
  doubt/use-alone-counts:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Without a request, utilization is undefined. The HPA reports an error and leaves the replica count alone.
  doubt/waiting-pods-work:
    expected: "{expected}"
    observed: you answered {answered} for {row}
    next: Before scaling up, the HPA counts the Pending Pod as using nothing. Recalculate with 100m used out of 200m requested.
hints:
  - Apply the formula to every row first. Then check whether a rule from the chapter or the task changes the result.
  - Only busy, limited and idle-hasty follow directly from the formula. The others involve tolerance, a second metric, a maximum, a policy, stabilization or missing data.
  - In order, the answers are 5, 3, 4, 3, 4, 4, 3, 1, 2 and 2.
simplified:
  - Each Pod has a fixed usage. Real replicas would share the load.
  - The simulated measurements have no noise.

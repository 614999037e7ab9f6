right:
  only-a-preference:
    edits:
      ferry.yaml: |
        -          whenUnsatisfiable: DoNotSchedule
        +          whenUnsatisfiable: ScheduleAnyway
  other-name:
    edits:
      budget.yaml: |
        -  name: ferry
        +  name: ferry-budget
  lets-unhealthy-pods-go:
    edits:
      budget.yaml: |
        +  unhealthyPodEvictionPolicy: AlwaysAllow
  selects-by-label-keys:
    edits:
      ferry.yaml: |
        -          labelSelector:
        -            matchLabels:
        -              app: ferry
        -          matchLabelKeys: [pod-template-hash]
        +          labelSelector: {}
        +          matchLabelKeys: [app, pod-template-hash]
wrong:
  minimum-available:
    edits:
      budget.yaml: |
        -  maxUnavailable: 1
        +  minAvailable: 1
    fails: budget
    message: budget/scaled
  selects-every-pod:
    edits:
      budget.yaml: |
        -  selector:
        -    matchLabels:
        -      app: ferry
        +  selector: {}
    fails: selector
  only-a-budget:
    from: start
    edits:
      budget.yaml: |
        -spec: {}
        +spec: { maxUnavailable: 1, selector: { matchLabels: { app: ferry } } }
    fails: survives
    message: survives/spread
  counts-old-pods:
    edits:
      ferry.yaml: |
        -          matchLabelKeys: [pod-template-hash]
    fails: survives
    message: survives/spread
  counts-unusable-nodes:
    edits:
      ferry.yaml: |
        -          nodeTaintsPolicy: Honor
    fails: replacement
  blocks-every-drain:
    edits:
      budget.yaml: |
        -  maxUnavailable: 1
        +  maxUnavailable: 0
    fails: budget
  allows-both:
    edits:
      budget.yaml: |
        -  maxUnavailable: 1
        +  maxUnavailable: 2
    fails: budget
  wrong-selector:
    edits:
      budget.yaml: |
        -      app: ferry
        +      app: boat
    fails: budget
  a-quarter:
    edits:
      budget.yaml: |
        -  maxUnavailable: 1
        +  maxUnavailable: 25%
    fails: budget
    message: budget/percentage
  avoids-another-application:
    edits:
      ferry.yaml: |
        -      topologySpreadConstraints:
        -        - topologyKey: kubernetes.io/hostname
        -          maxSkew: 1
        -          whenUnsatisfiable: DoNotSchedule
        -          labelSelector:
        -            matchLabels:
        -              app: ferry
        -          matchLabelKeys: [pod-template-hash]
        -          nodeTaintsPolicy: Honor
        +      affinity:
        +        podAntiAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: boat } } }
    fails: survives
    message: survives/rule
survivors:
  "port:ferry.yaml#*": The grader refuses it as out of scope, which the mutation test does not consult.
  "name:ferry.yaml#*": The grader refuses it as out of scope, which the mutation test does not consult.
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Uses a hard spread that honors taints
      from: start
      edits:
        ferry.yaml: |2
                     type: RuntimeDefault
          +      topologySpreadConstraints:
          +        - maxSkew: 1
          +          topologyKey: kubernetes.io/hostname
          +          labelSelector: { matchLabels: { app: ferry } }
          +          whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
                 containers:
        budget.yaml: |
          -spec: {}
          +spec:
          +  maxUnavailable: 1
          +  selector: { matchLabels: { app: ferry } }
    - says: Prefers anti-affinity within a revision
      from: start
      edits:
        ferry.yaml: |2
                     type: RuntimeDefault
          +      affinity:
          +        podAntiAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +            - weight: 100
          +              podAffinityTerm: { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: ferry } }, matchLabelKeys: [pod-template-hash] }
                 containers:
        budget.yaml: |
          -spec: {}
          +spec:
          +  maxUnavailable: 1
          +  selector: { matchLabels: { app: ferry } }
  wrong:
    - says: Requires anti-affinity, so a drained replica stays Pending
      from: start
      edits:
        ferry.yaml: |2
                     type: RuntimeDefault
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: ferry } }, matchLabelKeys: [pod-template-hash] }
                 containers:
        budget.yaml: |
          -spec: {}
          +spec:
          +  maxUnavailable: 1
          +  selector: { matchLabels: { app: ferry } }
    - says: Keeps only one replica available, although there may be four
      from: start
      edits:
        ferry.yaml: |2
                     type: RuntimeDefault
          +      topologySpreadConstraints:
          +        - maxSkew: 1
          +          topologyKey: kubernetes.io/hostname
          +          labelSelector: { matchLabels: { app: ferry } }
          +          whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
                 containers:
        budget.yaml: |
          -spec: {}
          +spec:
          +  minAvailable: 1
          +  selector: { matchLabels: { app: ferry } }
    - says: Allows no eviction
      from: start
      edits:
        ferry.yaml: |2
                     type: RuntimeDefault
          +      topologySpreadConstraints:
          +        - maxSkew: 1
          +          topologyKey: kubernetes.io/hostname
          +          labelSelector: { matchLabels: { app: ferry } }
          +          whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
                 containers:
        budget.yaml: |
          -spec: {}
          +spec:
          +  minAvailable: 2
          +  selector: { matchLabels: { app: ferry } }

right:
  only-a-preference:
    edits:
      web.yaml: |
        -          whenUnsatisfiable: DoNotSchedule
        +          whenUnsatisfiable: ScheduleAnyway
        @@
        -          nodeTaintsPolicy: Honor
  selector-as-an-expression:
    edits:
      web.yaml: |
        -            matchLabels:
        -              app: web
        +            matchExpressions: [{ key: app, operator: In, values: [web] }]
  states-a-default:
    edits:
      web.yaml: |2
                   nodeTaintsPolicy: Honor
        +          nodeAffinityPolicy: Honor
  selects-by-label-keys:
    edits:
      web.yaml: |
        -          labelSelector:
        -            matchLabels:
        -              app: web
        -          matchLabelKeys: [pod-template-hash]
        +          labelSelector: {}
        +          matchLabelKeys: [app, pod-template-hash]
wrong:
  wrong-selector:
    edits:
      web.yaml: |
        -              app: web
        +              app: shop
    fails: rule
  large-skew:
    edits:
      web.yaml: |
        -          maxSkew: 1
        +          maxSkew: 3
    fails: rule
  by-operating-system:
    edits:
      web.yaml: |
        -        - topologyKey: kubernetes.io/hostname
        +        - topologyKey: kubernetes.io/os
    fails: rule
  counts-old-pods:
    move: half-repair
    edits:
      web.yaml: |
        -          matchLabelKeys: [pod-template-hash]
    fails: even
  counts-cordoned-nodes:
    edits:
      web.yaml: |
        -          nodeTaintsPolicy: Honor
    fails: drain
  other-image:
    move: harmful
    edits:
      web.yaml: |
        -          image: workbook.example/web-app:1.0
        +          image: workbook.example/web-app:2.0
    fails: others
    message: out-of-scope
  expression-for-other-pods:
    edits:
      web.yaml: |
        -            matchLabels:
        -              app: web
        +            matchExpressions: [{ key: app, operator: In, values: [shop] }]
    fails: rule
redundant:
  others: It reports changes beyond the task, which would otherwise fail an unrelated check.
blind:
  right:
    - says: Keeps the hard rule, honors taints and counts each revision alone
      from: start
      edits:
        web.yaml: |2
                     whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
                     labelSelector:
                       matchLabels:
          -              app: shop
          +              app: web
                 containers:
    - says: Makes the rule soft and counts each revision alone
      from: start
      edits:
        web.yaml: |
          -          whenUnsatisfiable: DoNotSchedule
          +          whenUnsatisfiable: ScheduleAnyway
          +          matchLabelKeys: [pod-template-hash]
          @@
          -              app: shop
          +              app: web
  wrong:
    - says: Keeps a hard rule that counts the drained node
      from: start
      edits:
        web.yaml: |2
                     whenUnsatisfiable: DoNotSchedule
          +          matchLabelKeys: [pod-template-hash]
                     labelSelector:
                       matchLabels:
          -              app: shop
          +              app: web
                 containers:
    - says: Requires three domains
      from: start
      edits:
        web.yaml: |2
                     whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
          +          minDomains: 3
                     labelSelector:
                       matchLabels:
          -              app: shop
          +              app: web
                 containers:
    - says: Spreads over a label that all nodes share
      from: start
      edits:
        web.yaml: |2
                 topologySpreadConstraints:
          -        - topologyKey: kubernetes.io/hostname
          +        - topologyKey: kubernetes.io/os
                     maxSkew: 1
                     whenUnsatisfiable: DoNotSchedule
          +          nodeTaintsPolicy: Honor
          +          matchLabelKeys: [pod-template-hash]
                     labelSelector:
                       matchLabels:
          -              app: shop
          +              app: web
                 containers:

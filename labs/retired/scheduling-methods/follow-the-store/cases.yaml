right:
  with-expression:
    edits:
      reader.yaml: |
        -                matchLabels:
        -                  app: store
        +                matchExpressions: [{ key: app, operator: In, values: [store] }]
  names-the-namespace:
    edits:
      reader.yaml: |2
                       topologyKey: kubernetes.io/hostname
        +              namespaces: [default]
  short-grace-period:
    edits:
      reader.yaml: |
        +      terminationGracePeriodSeconds: 5
               containers:
  all-namespaces:
    edits:
      reader.yaml: |2
                       topologyKey: kubernetes.io/hostname
        +              namespaceSelector: {}
  also-linux:
    edits:
      reader.yaml: |
        +      nodeSelector: { kubernetes.io/os: linux }
               containers:
wrong:
  node-name:
    from: start
    edits:
      reader.yaml: |
        +      nodeName: worker-2
               containers:
    fails: follows
  node-selector:
    from: start
    edits:
      reader.yaml: |
        +      nodeSelector: { kubernetes.io/hostname: worker-2 }
               containers:
    fails: follows
  anti-affinity:
    edits:
      reader.yaml: |
        -        podAffinity:
        +        podAntiAffinity:
    fails: follows
  preferred:
    from: start
    edits:
      reader.yaml: |
        +      affinity: { podAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: { labelSelector: { matchLabels: { app: store } }, topologyKey: kubernetes.io/hostname } }] } }
               containers:
    fails: only-there
  same-system:
    edits:
      reader.yaml: |
        -              topologyKey: kubernetes.io/hostname
        +              topologyKey: kubernetes.io/os
    fails: only-there
  same-zone:
    edits:
      reader.yaml: |
        -              topologyKey: kubernetes.io/hostname
        +              topologyKey: topology.kubernetes.io/zone
    fails: ready
  any-app:
    edits:
      reader.yaml: |
        -                matchLabels:
        -                  app: store
        +                matchExpressions: [{ key: app, operator: Exists }]
    fails: only-there
    message: only-there/selector
  other-label:
    edits:
      reader.yaml: |
        -                  app: store
        +                  app: storage
    fails: ready
  other-image:
    edits:
      reader.yaml: |
        -          image: workbook.example/web-app:1.0
        +          image: workbook.example/web-app:2.0
    fails: ready
    message: ready/image
blind:
  right:
    - says: Uses an expression, and names the namespace
      from: start
      edits:
        reader.yaml: |
          +      affinity:
          +        podAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              namespaces: [default]
          +              labelSelector:
          +                matchExpressions: [{ key: app, operator: In, values: [store] }]
    - says: Requires the store's node, and also prefers worker-2
      from: start
      edits:
        reader.yaml: |
          +      affinity:
          +        nodeAffinity:
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +            - weight: 100
          +              preference:
          +                matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [worker-2] }]
          +        podAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector: { matchLabels: { app: store } }
  wrong:
    - says: Accepts the node of another reader as well
      from: start
      edits:
        reader.yaml: |
          +      affinity:
          +        podAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchExpressions: [{ key: app, operator: In, values: [store, reader] }]
    - says: Accepts any Pod that is not a reader
      from: start
      edits:
        reader.yaml: |
          +      affinity:
          +        podAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchExpressions: [{ key: app, operator: NotIn, values: [reader] }]
    - says: Requires the store's node, but also pins the Pod to worker-2
      from: start
      edits:
        reader.yaml: |
          +      nodeSelector: { kubernetes.io/hostname: worker-2 }
          +      affinity:
          +        podAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector: { matchLabels: { app: store } }

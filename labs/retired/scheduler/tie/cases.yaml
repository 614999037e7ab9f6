right:
  spread:
    says: a topology spread constraint
    from: start
    edits:
      pair.yaml: |
        @@
               nodeSelector: { pair: a }
        +      topologySpreadConstraints:
        +        - maxSkew: 1
        +          topologyKey: kubernetes.io/hostname
        +          whenUnsatisfiable: DoNotSchedule
        +          labelSelector: { matchLabels: { app: pair } }
  host-port:
    says: a host port, which a node can give once
    from: start
    edits:
      pair.yaml: |
        @@
                   image: workbook.example/web-app:1.0
        +          ports: [{ containerPort: 8080, hostPort: 8080 }]
  not-exactly-half: { says: about half, answers: { twins: 18, hungry: 23 } }
  expression:
    says: the selector as an expression
    edits:
      pair.yaml: |
        -              labelSelector: { matchLabels: { app: pair } }
        +              labelSelector: { matchExpressions: [{ key: app, operator: In, values: [pair] }] }

wrong:
  first-name: { says: the first name wins, answers: { twins: 40 }, fails: twins, message: twins/first-name }
  last-name: { says: always the other one, answers: { twins: 0 }, fails: twins, message: twins/least-load }
  sleeping:
    says: a sleeping Pod does not count
    answers: { reserved: 20 }
    fails: reserved
    message: reserved/random
  no-request: { says: "no request, no load", answers: { modest: 20 }, fails: modest, message: modest/random }
  hungry-avoided:
    says: the hungry node is avoided
    answers: { hungry: 0 }
    fails: hungry
    message: hungry/use
  nothing: { says: trusts chance, from: start, fails: never-both, message: never-both/chance }
  soft:
    says: preferred anti-affinity
    edits:
      pair.yaml: |
        -          requiredDuringSchedulingIgnoredDuringExecution:
        -            - topologyKey: kubernetes.io/hostname
        -              labelSelector: { matchLabels: { app: pair } }
        +          preferredDuringSchedulingIgnoredDuringExecution:
        +            - weight: 100
        +              podAffinityTerm:
        +                topologyKey: kubernetes.io/hostname
        +                labelSelector: { matchLabels: { app: pair } }
    fails: never-both
    message: never-both/preferred
  soft-spread:
    says: a spread constraint that may be broken
    from: start
    edits:
      pair.yaml: |
        @@
               nodeSelector: { pair: a }
        +      topologySpreadConstraints:
        +        - maxSkew: 1
        +          topologyKey: kubernetes.io/hostname
        +          whenUnsatisfiable: ScheduleAnyway
        +          labelSelector: { matchLabels: { app: pair } }
    fails: never-both
    message: never-both/preferred
  other-label:
    needsRun: true
    says: keeps away from Pods of another app
    edits:
      pair.yaml: |
        -              labelSelector: { matchLabels: { app: pair } }
        +              labelSelector: { matchLabels: { app: web } }
    fails: never-both
  by-zone:
    needsRun: true
    says: keeps them in different zones, and no node has one
    edits:
      pair.yaml: |
        -            - topologyKey: kubernetes.io/hostname
        +            - topologyKey: topology.kubernetes.io/zone
    fails: never-both
    message: never-both/other-topology
  by-pair:
    needsRun: true
    says: keeps them in different pairs of nodes
    edits:
      pair.yaml: |
        -            - topologyKey: kubernetes.io/hostname
        +            - topologyKey: pair
    fails: one-each
    message: never-both/other-topology
  one-replica:
    says: one replica only
    edits:
      pair.yaml: |
        -  replicas: 2
        +  replicas: 1
    fails: same-pair

standard: [answers]

harmless:
  label:
    says: one more label on the Pod
    edits:
      pair.yaml: |
        -      labels: { app: pair }
        +      labels: { app: pair, tier: back }
  comment:
    says: a comment
    edits:
      pair.yaml: |
        +# mine
         apiVersion: apps/v1
  cores:
    says: the request as a fraction
    edits:
      pair.yaml: |
        -            requests: { cpu: 100m }
        +            requests: { cpu: "0.1" }

blind:
  right:
    - says: Adds required Pod anti-affinity on the host name
      edits:
        pair.yaml: |
          -              labelSelector: { matchLabels: { app: pair } }
          +              labelSelector:
          +                matchLabels: { app: pair }
    - says: Uses a strict topology spread constraint with two minimum domains and the Recreate strategy
      from: start
      edits:
        pair.yaml: |
          @@
             replicas: 2
          +  strategy: { type: Recreate }
          @@
                 nodeSelector: { pair: a }
          +      topologySpreadConstraints:
          +        - maxSkew: 1
          +          topologyKey: kubernetes.io/hostname
          +          whenUnsatisfiable: DoNotSchedule
          +          labelSelector:
          +            matchLabels: { app: pair }
          +          minDomains: 2
    - says: Adds a required anti-affinity on the hostname
      edits:
        pair.yaml: |
          -    matchLabels: { app: pair }
          +    matchLabels:
          +      app: pair
          @@
          -      labels: { app: pair }
          +      labels:
          +        app: pair
               spec:
          -      nodeSelector: { pair: a }
          +      nodeSelector:
          +        pair: a
          +      containers:
          +      - name: pair
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: 100m
          @@
          -            - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: pair } }
          -      containers:
          -        - name: pair
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: 100m }
          +          - topologyKey: kubernetes.io/hostname
          +            labelSelector:
          +              matchExpressions:
          +              - key: app
          +                operator: In
          +                values:
          +                - pair
    - says: Keeps the replicas apart with a host port and uses Recreate
      files:
        pair.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: pair
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: pair
            template:
              metadata:
                labels:
                  app: pair
              spec:
                nodeSelector:
                  pair: a
                containers:
                - name: pair
                  image: workbook.example/web-app:1.0
                  resources:
                    requests:
                      cpu: 100m
                  ports:
                  - containerPort: 8080
                    hostPort: 18080
            strategy:
              type: Recreate
    - says: Limits the anti-affinity to one revision, which lets rollouts proceed
      edits:
        pair.yaml: |
          -    matchLabels: { app: pair }
          +    matchLabels:
          +      app: pair
          @@
          -      labels: { app: pair }
          +      labels:
          +        app: pair
               spec:
          -      nodeSelector: { pair: a }
          +      nodeSelector:
          +        pair: a
          +      containers:
          +      - name: pair
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: 100m
          @@
          -            - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: pair } }
          -      containers:
          -        - name: pair
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: 100m }
          +          - matchLabelKeys:
          +            - pod-template-hash
          +            topologyKey: kubernetes.io/hostname
          +            labelSelector:
          +              matchExpressions:
          +              - key: app
          +                operator: In
          +                values:
          +                - pair
  wrong:
    - says: Uses preferred anti-affinity, so both replicas share a1 when a2 is cordoned
      edits:
        pair.yaml: |
          -          requiredDuringSchedulingIgnoredDuringExecution:
          -            - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: pair } }
          +          preferredDuringSchedulingIgnoredDuringExecution:
          +            - weight: 100
          +              podAffinityTerm:
          +                topologyKey: kubernetes.io/hostname
          +                labelSelector:
          +                  matchLabels: { app: pair }
    - says: Separates the replicas by requesting 2100m each, although the request must be kept
      from: start
      edits:
        pair.yaml: |
          -            requests: { cpu: 100m }
          +            requests: { cpu: 2100m }
    - says: Spreads only over untainted nodes, so both replicas share a1 when a2 is cordoned
      from: start
      edits:
        pair.yaml: |
          @@
                 nodeSelector: { pair: a }
          +      topologySpreadConstraints:
          +        - maxSkew: 1
          +          topologyKey: kubernetes.io/hostname
          +          whenUnsatisfiable: DoNotSchedule
          +          labelSelector:
          +            matchLabels: { app: pair }
          +          nodeTaintsPolicy: Honor
    - says: Uses a spread constraint that ignores cordoned nodes, so both replicas share a1
      files:
        pair.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: pair
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: pair
            template:
              metadata:
                labels:
                  app: pair
              spec:
                nodeSelector:
                  pair: a
                containers:
                - name: pair
                  image: workbook.example/web-app:1.0
                  resources:
                    requests:
                      cpu: 100m
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: kubernetes.io/hostname
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: pair
                  nodeTaintsPolicy: Honor
    - says: Tolerates the cordon, so no replica stays Pending when a2 is cordoned
      edits:
        pair.yaml: |
          -    matchLabels: { app: pair }
          +    matchLabels:
          +      app: pair
          @@
          -      labels: { app: pair }
          +      labels:
          +        app: pair
               spec:
          -      nodeSelector: { pair: a }
          +      nodeSelector:
          +        pair: a
          +      containers:
          +      - name: pair
          +        image: workbook.example/web-app:1.0
          +        resources:
          +          requests:
          +            cpu: 100m
          @@
          -            - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: pair } }
          -      containers:
          -        - name: pair
          -          image: workbook.example/web-app:1.0
          -          resources:
          -            requests: { cpu: 100m }
          +          - topologyKey: kubernetes.io/hostname
          +            labelSelector:
          +              matchExpressions:
          +              - key: app
          +                operator: In
          +                values:
          +                - pair
          +      tolerations:
          +      - key: node.kubernetes.io/unschedulable
          +        operator: Exists

survivors:
  answer:*/one-*: "how 40 throws fall is chance: 10 more or less than what is expected is right, and one more or less is too"
evidence:
  twins: { recording: test/parity/data/keys/lab-api.txt }
  reserved: { recording: test/parity/data/keys/scheduler.txt }
  modest: { recording: test/parity/data/keys/scheduler-config.txt }
  hungry: { recording: test/parity/data/keys/lab-api.txt }

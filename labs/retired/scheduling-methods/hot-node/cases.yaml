right:
  limits-too:
    says: requests and limits of 2 processors
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: "2" } }
        +          resources: { limits: { cpu: "2" } }
         ---
        @@
        -          resources: { requests: { cpu: "2" } }
        +          resources: { limits: { cpu: "2" } }
  millicores:
    says: 1900m
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: 1900m } }
         ---
        @@
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: 1900m } }
  apart:
    says: they keep away from each other
    from: start
    edits:
      apps.yaml: |
        -    metadata: { labels: { app: render } }
        +    metadata: { labels: { app: render, load: heavy } }
        @@
             metadata: { labels: { app: render, load: heavy } }
             spec:
               terminationGracePeriodSeconds: 1
        +      affinity:
        +        podAntiAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            - topologyKey: kubernetes.io/hostname
        +              labelSelector: { matchLabels: { load: heavy } }
        @@
        -    metadata: { labels: { app: encode } }
        +    metadata: { labels: { app: encode, load: heavy } }
        @@
               terminationGracePeriodSeconds: 1
        +      affinity:
        +        podAntiAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            - topologyKey: kubernetes.io/hostname
        +              labelSelector: { matchLabels: { load: heavy } }
               containers:

wrong:
  default-sees-use:
    says: the default scheduler avoids the hot node
    answers: { places/default-scheduler/to: node-b }
    fails: schedulers
    message: schedulers/sees-use
  no-scheduler-sees-use:
    says: my-scheduler decides as the default one does
    answers: { places/load-aware/to: node-a }
    fails: schedulers
    message: schedulers/sees-requests
  relieves-the-hot-one:
    says: the descheduler relieves the hot node, whatever it is told to count
    answers: { places/by-requests/from: node-a }
    fails: descheduler
    message: descheduler/sees-use
  places-it-well:
    says: the descheduler moves the Pod to the idle node
    answers: { places/by-use/to: node-b }
    fails: descheduler
    message: descheduler/places
  nothing-evicted: { says: nobody is evicted, answers: { places/by-use/from: nowhere }, fails: descheduler }
  one-is-honest:
    says: only render asks for what it uses
    from: start
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: 400m } }
        +          resources: { requests: { cpu: "2" } }
         ---
    fails: cool
  half:
    says: both ask for half of what they use
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: "1" } }
         ---
        @@
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: "1" } }
    fails: cool
  limited:
    says: a limit of one processor
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: 400m }, limits: { cpu: "1" } }
         ---
        @@
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: 400m }, limits: { cpu: "1" } }
    fails: full-speed
  too-much:
    says: asks for 4 processors
    edits:
      apps.yaml: |
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: "4" } }
         ---
        @@
        -          resources: { requests: { cpu: "2" } }
        +          resources: { requests: { cpu: "4" } }
    fails: cool
    message: cool/waits
  load-aware:
    says: has render placed by measured use
    from: start
    edits:
      apps.yaml: |
        @@
             metadata: { labels: { app: render } }
             spec:
               terminationGracePeriodSeconds: 1
        +      schedulerName: my-scheduler
    fails: cool
    message: cool/late
  less-work:
    says: gives them less to do
    edits:
      apps.yaml: |
        -          args: [-cpus, "2"]
        +          args: [-cpus, "1"]
                   resources: { requests: { cpu: "2" } }
         ---
        @@
        -          args: [-cpus, "2"]
        +          args: [-cpus, "1"]
    fails: full-speed
  switched-off:
    says: scales encode to zero
    edits:
      apps.yaml: |
        -  replicas: 1
        +  replicas: 0
           selector: { matchLabels: { app: encode } }
    fails: full-speed

standard: [manifest, answers]

harmless:
  applied-twice:
    says: the same command twice
    commands: [kubectl apply -f apps.yaml, kubectl apply -f apps.yaml]
  server-side:
    says: a server-side apply
    commands:
      - kubectl apply --server-side -f apps.yaml

blind:
  right:
    - says: Requests the two CPUs that each application uses
    - says: Keeps the applications apart with required anti-affinity
      from: start
      edits:
        apps.yaml: |
          @@
               metadata: { labels: { app: render } }
               spec:
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchLabels: { app: encode }
          @@
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchLabels: { app: render }
                 containers:
    - says: Keeps the requests and separates the applications with a required anti-affinity and Recreate
      files:
        apps.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: render
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: render
            template:
              metadata:
                labels:
                  app: render
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 400m
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - encode
            strategy:
              type: Recreate
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: encode
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: encode
            template:
              metadata:
                labels:
                  app: encode
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 400m
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - render
            strategy:
              type: Recreate
  wrong:
    - says: Limits each application to 1400m, although each must use two full CPUs
      edits:
        apps.yaml: |
          -          resources: { requests: { cpu: "2" } }
          +          resources: { requests: { cpu: 400m }, limits: { cpu: 1400m } }
           ---
          @@
          -          resources: { requests: { cpu: "2" } }
          +          resources: { requests: { cpu: 400m }, limits: { cpu: 1400m } }
    - says: Requests two CPUs but lets each application use only one
      edits:
        apps.yaml: |
          -          args: [-cpus, "2"]
          +          args: [-cpus, "1"]
                     resources: { requests: { cpu: "2" } }
           ---
          @@
          -          args: [-cpus, "2"]
          +          args: [-cpus, "1"]
    - says: Makes each application avoid only its own Pods, so both can saturate node-a again after a replacement
      from: start
      edits:
        apps.yaml: |
          @@
               metadata: { labels: { app: render } }
               spec:
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchLabels: { app: render }
          @@
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector:
          +                matchLabels: { app: encode }
                 containers:
    - says: Limits each application to 1950m, so it does not use two full CPUs
      files:
        apps.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: render
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: render
            template:
              metadata:
                labels:
                  app: render
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 1950m
                    limits:
                      cpu: 1950m
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: encode
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: encode
            template:
              metadata:
                labels:
                  app: encode
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 1950m
                    limits:
                      cpu: 1950m
    - says: Separates the applications but lets encode keep only one CPU busy
      files:
        apps.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: render
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: render
            template:
              metadata:
                labels:
                  app: render
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 400m
                nodeSelector:
                  kubernetes.io/hostname: node-a
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: encode
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: encode
            template:
              metadata:
                labels:
                  app: encode
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '1'
                  resources:
                    requests:
                      cpu: '2'
                nodeSelector:
                  kubernetes.io/hostname: node-b
    - says: Pins render to node-a and lets encode prefer it, so that node does not stay below 80%
      files:
        apps.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: render
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: render
            template:
              metadata:
                labels:
                  app: render
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 400m
                nodeSelector:
                  kubernetes.io/hostname: node-a
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: encode
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: encode
            template:
              metadata:
                labels:
                  app: encode
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: app
                  image: vish/stress
                  args:
                  - -cpus
                  - '2'
                  resources:
                    requests:
                      cpu: 400m
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 1
                      preference:
                        matchExpressions:
                        - key: kubernetes.io/hostname
                          operator: In
                          values:
                          - node-a
evidence:
  places: { source: "https://github.com/kubernetes-sigs/descheduler/blob/0078248fc905/README.md" }

right:
  affinity:
    says: search by node affinity
    edits:
      places.yaml: |
        -      nodeSelector: { disktype: ssd }
        +      affinity:
        +        nodeAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            nodeSelectorTerms:
        +              - matchExpressions: [{ key: disktype, operator: In, values: [ssd] }]
  label-absent:
    says: archive asks for nodes without the label
    edits:
      places.yaml: |
        -              - matchExpressions: [{ key: disktype, operator: NotIn, values: [ssd] }]
        +              - matchExpressions: [{ key: disktype, operator: DoesNotExist }]
  any-effect:
    says: agent tolerates the taint whatever its effect
    edits:
      places.yaml: |
        @@
             spec:
        -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
        +      tolerations: [{ key: gpu, operator: Exists }]
  heavy-wish:
    says: report's wish has the weight 100
    edits:
      places.yaml: |
        -            - weight: 1
        +            - weight: 100
  not-east:
    says: report would rather not go east
    edits:
      places.yaml: |
        -                matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [west] }]
        +                matchExpressions: [{ key: topology.kubernetes.io/zone, operator: NotIn, values: [east] }]

wrong:
  gpu-by-name:
    says: trainer names the node that has the GPU today
    edits:
      places.yaml: |
        -      nodeSelector: { gpu: "true" }
        +      nodeSelector: { kubernetes.io/hostname: node-5 }
    fails: trainer
    message: by-name
  databases-by-name:
    says: ledger avoids the nodes that run a database today
    edits:
      places.yaml: |
        -        podAntiAffinity:
        +        nodeAffinity:
                   requiredDuringSchedulingIgnoredDuringExecution:
        -            - topologyKey: kubernetes.io/hostname
        -              labelSelector: { matchLabels: { app: database } }
        +            nodeSelectorTerms:
        +              - matchExpressions: [{ key: kubernetes.io/hostname, operator: NotIn, values: [node-1, node-4] }]
    fails: ledger
    message: by-name
  prefers-ssd:
    says: search prefers the disk
    edits:
      places.yaml: |
        -      nodeSelector: { disktype: ssd }
        +      affinity:
        +        nodeAffinity:
        +          preferredDuringSchedulingIgnoredDuringExecution:
        +            - weight: 1
        +              preference:
        +                matchExpressions: [{ key: disktype, operator: In, values: [ssd] }]
    fails: search
    message: only-wished
  by-name:
    says: search names today's nodes
    edits:
      places.yaml: |
        -      nodeSelector: { disktype: ssd }
        +      nodeSelector: { kubernetes.io/hostname: node-3 }
    fails: search
    message: by-name
  needs-west:
    says: report must go west
    edits:
      places.yaml: |
        -      affinity:
        -        nodeAffinity:
        -          preferredDuringSchedulingIgnoredDuringExecution:
        -            - weight: 1
        -              preference:
        -                matchExpressions: [{ key: topology.kubernetes.io/zone, operator: In, values: [west] }]
        +      nodeSelector: { topology.kubernetes.io/zone: west }
    fails: report
    message: demanded
  node-anti-affinity:
    says: nodeAntiAffinity, which does not exist
    edits:
      places.yaml: |
        -        nodeAffinity:
        +        nodeAntiAffinity:
                   requiredDuringSchedulingIgnoredDuringExecution:
    fails: archive
    message: hand-in-failed
  in-place-of-not-in:
    says: In in place of NotIn
    edits:
      places.yaml: |
        -              - matchExpressions: [{ key: disktype, operator: NotIn, values: [ssd] }]
        +              - matchExpressions: [{ key: disktype, operator: In, values: [ssd] }]
    fails: archive
  soft-ledger:
    says: ledger would rather have no database near
    edits:
      places.yaml: |
        @@
                 podAntiAffinity:
        -          requiredDuringSchedulingIgnoredDuringExecution:
        -            - topologyKey: kubernetes.io/hostname
        -              labelSelector: { matchLabels: { app: database } }
        +          preferredDuringSchedulingIgnoredDuringExecution:
        +            - weight: 100
        +              podAffinityTerm:
        +                topologyKey: kubernetes.io/hostname
        +                labelSelector: { matchLabels: { app: database } }
    fails: ledger
    message: only-wished
  by-zone:
    says: ledger keeps out of the whole zone
    edits:
      places.yaml: |
        @@
                 podAntiAffinity:
                   requiredDuringSchedulingIgnoredDuringExecution:
        -            - topologyKey: kubernetes.io/hostname
        +            - topologyKey: topology.kubernetes.io/zone
    fails: ledger
  cache-apart:
    says: cache keeps away from databases
    edits:
      places.yaml: |
        -        podAffinity:
        +        podAntiAffinity:
    fails: cache
  selector-alone:
    says: trainer asks for the label alone
    edits:
      places.yaml: |
        @@
               nodeSelector: { gpu: "true" }
        -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
    fails: trainer
    message: label-alone
  toleration-alone:
    says: trainer tolerates the taint alone
    edits:
      places.yaml: |
        -      nodeSelector: { gpu: "true" }
    fails: trainer
    message: toleration-alone
  no-toleration:
    says: agent has no toleration
    edits:
      places.yaml: |
        @@
             spec:
        -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
    fails: agent
  tolerates-all:
    says: agent tolerates everything, closed nodes too
    edits:
      places.yaml: |
        @@
             spec:
        -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
        +      tolerations: [{ operator: Exists }]
    fails: agent
    message: tolerates-all
  agent-on-gpu:
    says: agent runs only on the node with the GPU
    edits:
      places.yaml: |
        @@
             metadata: { labels: { app: agent } }
             spec:
        +      nodeSelector: { gpu: "true" }
    fails: agent
  soft-spread:
    says: web is spread where that is possible
    edits:
      places.yaml: |
        -          whenUnsatisfiable: DoNotSchedule
        +          whenUnsatisfiable: ScheduleAnyway
    fails: web
    message: only-wished
  one-per-zone:
    says: "web: never two in a zone"
    edits:
      places.yaml: |
        -      topologySpreadConstraints:
        -        - maxSkew: 1
        -          topologyKey: topology.kubernetes.io/zone
        -          whenUnsatisfiable: DoNotSchedule
        -          labelSelector: { matchLabels: { app: web } }
        +      affinity:
        +        podAntiAffinity:
        +          requiredDuringSchedulingIgnoredDuringExecution:
        +            - topologyKey: topology.kubernetes.io/zone
        +              labelSelector: { matchLabels: { app: web } }
    fails: web
  one-replica:
    says: one Pod of web
    edits:
      places.yaml: |
        -  replicas: 3
        +  replicas: 1
    fails: same-apps

standard: [manifest, apply-commands]

blind:
  right:
    - says: Uses selectors, affinity, tolerations and a topology spread constraint
      edits:
        places.yaml: |
          -            - weight: 1
          +            - weight: 100
          @@
                   podAntiAffinity:
                     requiredDuringSchedulingIgnoredDuringExecution:
                       - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
                 nodeSelector: { gpu: "true" }
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -          labelSelector: { matchLabels: { app: web } }
          +          labelSelector:
          +            matchLabels: { app: web }
    - says: Uses match expressions throughout and tolerates the GPU taint with Exists
      edits:
        places.yaml: |
          -      nodeSelector: { disktype: ssd }
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: disktype, operator: In, values: [ssd] }]
          @@
          -            - weight: 1
          +            - weight: 10
          @@
                   podAntiAffinity:
                     requiredDuringSchedulingIgnoredDuringExecution:
                       - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchExpressions: [{ key: app, operator: In, values: [database] }]
          @@
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchExpressions: [{ key: app, operator: In, values: [database] }]
          @@
          -      nodeSelector: { gpu: "true" }
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions: [{ key: gpu, operator: In, values: ["true"] }]
          +      tolerations:
          +        - { key: gpu, operator: Exists }
          @@
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Exists }
          @@
          -          labelSelector: { matchLabels: { app: web } }
          +          labelSelector:
          +            matchLabels: { app: web }
          +          minDomains: 2
    - says: Uses selectors, affinities, tolerations and a spread constraint
      files:
        places.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  disktype: ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: report
          spec:
            selector:
              matchLabels:
                app: report
            template:
              metadata:
                labels:
                  app: report
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions:
                        - key: topology.kubernetes.io/zone
                          operator: In
                          values:
                          - west
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: archive
          spec:
            selector:
              matchLabels:
                app: archive
            template:
              metadata:
                labels:
                  app: archive
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: NotIn
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ledger
          spec:
            selector:
              matchLabels:
                app: ledger
            template:
              metadata:
                labels:
                  app: ledger
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cache
          spec:
            selector:
              matchLabels:
                app: cache
            template:
              metadata:
                labels:
                  app: cache
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: trainer
          spec:
            selector:
              matchLabels:
                app: trainer
            template:
              metadata:
                labels:
                  app: trainer
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  gpu: 'true'
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: agent
          spec:
            selector:
              matchLabels:
                app: agent
            template:
              metadata:
                labels:
                  app: agent
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 3
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: web
    - says: Uses affinities instead of selectors, Exists tolerations, alternative terms and minDomains
      files:
        places.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: In
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: report
          spec:
            selector:
              matchLabels:
                app: report
            template:
              metadata:
                labels:
                  app: report
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 50
                      preference:
                        matchExpressions:
                        - key: topology.kubernetes.io/zone
                          operator: NotIn
                          values:
                          - east
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: archive
          spec:
            selector:
              matchLabels:
                app: archive
            template:
              metadata:
                labels:
                  app: archive
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: DoesNotExist
                      - matchExpressions:
                        - key: disktype
                          operator: NotIn
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ledger
          spec:
            selector:
              matchLabels:
                app: ledger
            template:
              metadata:
                labels:
                  app: ledger
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cache
          spec:
            selector:
              matchLabels:
                app: cache
            template:
              metadata:
                labels:
                  app: cache
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: trainer
          spec:
            selector:
              matchLabels:
                app: trainer
            template:
              metadata:
                labels:
                  app: trainer
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Exists
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: gpu
                          operator: In
                          values:
                          - 'true'
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: agent
          spec:
            selector:
              matchLabels:
                app: agent
            template:
              metadata:
                labels:
                  app: agent
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Exists
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 3
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: web
                  minDomains: 2
                  matchLabelKeys:
                  - pod-template-hash
  wrong:
    - says: Lets agent tolerate every taint, so it can run on a cordoned node
      edits:
        places.yaml: |
          -            - weight: 1
          +            - weight: 100
          @@
                   podAntiAffinity:
                     requiredDuringSchedulingIgnoredDuringExecution:
                       - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
                 nodeSelector: { gpu: "true" }
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { operator: Exists }
          @@
          -          labelSelector: { matchLabels: { app: web } }
          +          labelSelector:
          +            matchLabels: { app: web }
    - says: Selects the GPU node for trainer by its name instead of its gpu label
      edits:
        places.yaml: |
          -            - weight: 1
          +            - weight: 100
          @@
                   podAntiAffinity:
                     requiredDuringSchedulingIgnoredDuringExecution:
                       - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
          -      nodeSelector: { gpu: "true" }
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      nodeSelector: { kubernetes.io/hostname: node-5 }
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -          labelSelector: { matchLabels: { app: web } }
          +          labelSelector:
          +            matchLabels: { app: web }
    - says: Spreads web with ScheduleAnyway, so the zones can differ by more than one instead of a Pod waiting
      edits:
        places.yaml: |
          -            - weight: 1
          +            - weight: 100
          @@
                   podAntiAffinity:
                     requiredDuringSchedulingIgnoredDuringExecution:
                       - topologyKey: kubernetes.io/hostname
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
          -              labelSelector: { matchLabels: { app: database } }
          +              labelSelector:
          +                matchLabels: { app: database }
          @@
                 nodeSelector: { gpu: "true" }
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -      tolerations: [{ key: gpu, operator: Exists, effect: NoSchedule }]
          +      tolerations:
          +        - { key: gpu, operator: Equal, value: "true", effect: NoSchedule }
          @@
          -          whenUnsatisfiable: DoNotSchedule
          -          labelSelector: { matchLabels: { app: web } }
          +          whenUnsatisfiable: ScheduleAnyway
          +          labelSelector:
          +            matchLabels: { app: web }
    - says: Lets search run on any node with a disktype label, although it must have a solid-state disk
      files:
        places.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: Exists
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: report
          spec:
            selector:
              matchLabels:
                app: report
            template:
              metadata:
                labels:
                  app: report
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions:
                        - key: topology.kubernetes.io/zone
                          operator: In
                          values:
                          - west
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: archive
          spec:
            selector:
              matchLabels:
                app: archive
            template:
              metadata:
                labels:
                  app: archive
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: NotIn
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ledger
          spec:
            selector:
              matchLabels:
                app: ledger
            template:
              metadata:
                labels:
                  app: ledger
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cache
          spec:
            selector:
              matchLabels:
                app: cache
            template:
              metadata:
                labels:
                  app: cache
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: trainer
          spec:
            selector:
              matchLabels:
                app: trainer
            template:
              metadata:
                labels:
                  app: trainer
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  gpu: 'true'
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: agent
          spec:
            selector:
              matchLabels:
                app: agent
            template:
              metadata:
                labels:
                  app: agent
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 3
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: web
    - says: Ignores cordoned zones in the spread of web, so the counts can differ by more than one
      files:
        places.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  disktype: ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: report
          spec:
            selector:
              matchLabels:
                app: report
            template:
              metadata:
                labels:
                  app: report
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions:
                        - key: topology.kubernetes.io/zone
                          operator: In
                          values:
                          - west
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: archive
          spec:
            selector:
              matchLabels:
                app: archive
            template:
              metadata:
                labels:
                  app: archive
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: NotIn
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ledger
          spec:
            selector:
              matchLabels:
                app: ledger
            template:
              metadata:
                labels:
                  app: ledger
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cache
          spec:
            selector:
              matchLabels:
                app: cache
            template:
              metadata:
                labels:
                  app: cache
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: trainer
          spec:
            selector:
              matchLabels:
                app: trainer
            template:
              metadata:
                labels:
                  app: trainer
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  gpu: 'true'
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: agent
          spec:
            selector:
              matchLabels:
                app: agent
            template:
              metadata:
                labels:
                  app: agent
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 3
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: web
                  nodeTaintsPolicy: Honor
    - says: Lets report tolerate the GPU taint, although only trainer and agent may use that node
      files:
        places.yaml: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: search
          spec:
            selector:
              matchLabels:
                app: search
            template:
              metadata:
                labels:
                  app: search
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  disktype: ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: report
          spec:
            selector:
              matchLabels:
                app: report
            template:
              metadata:
                labels:
                  app: report
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                    - weight: 100
                      preference:
                        matchExpressions:
                        - key: topology.kubernetes.io/zone
                          operator: In
                          values:
                          - west
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: archive
          spec:
            selector:
              matchLabels:
                app: archive
            template:
              metadata:
                labels:
                  app: archive
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms:
                      - matchExpressions:
                        - key: disktype
                          operator: NotIn
                          values:
                          - ssd
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: ledger
          spec:
            selector:
              matchLabels:
                app: ledger
            template:
              metadata:
                labels:
                  app: ledger
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: cache
          spec:
            selector:
              matchLabels:
                app: cache
            template:
              metadata:
                labels:
                  app: cache
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                affinity:
                  podAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchExpressions:
                        - key: app
                          operator: In
                          values:
                          - database
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: trainer
          spec:
            selector:
              matchLabels:
                app: trainer
            template:
              metadata:
                labels:
                  app: trainer
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                nodeSelector:
                  gpu: 'true'
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: agent
          spec:
            selector:
              matchLabels:
                app: agent
            template:
              metadata:
                labels:
                  app: agent
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                tolerations:
                - key: gpu
                  operator: Equal
                  value: 'true'
                  effect: NoSchedule
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: web
          spec:
            replicas: 3
            selector:
              matchLabels:
                app: web
            template:
              metadata:
                labels:
                  app: web
              spec:
                containers:
                - name: app
                  image: workbook.example/web-app:1.0
                topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: DoNotSchedule
                  labelSelector:
                    matchLabels:
                      app: web

survivors:
  delete:*.tolerations.0.effect: a toleration without an effect tolerates every effect
  more:*.weight: one preference alone wins with any weight

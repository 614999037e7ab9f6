right:
  restarts-on-failure:
    edits:
      workloads.yaml: |
        -      restartPolicy: Never
        +      restartPolicy: OnFailure
  no-retries:
    edits:
      workloads.yaml: |2
         spec:
        +  backoffLimit: 0
           template:
  other-order:
    files:
      workloads.yaml: |
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: migrate
        spec:
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: migrate
                  image: busybox:1.37
                  command: [sh, -c, "echo added the column email"]
        ---
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: disk-watch
        spec:
          selector:
            matchLabels:
              app: disk-watch
          template:
            metadata:
              labels:
                app: disk-watch
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: watch
                  image: busybox:1.37
                  command: [sh, -c, "while true; do df /; sleep 60; done"]
wrong:
  three-replicas:
    move: half-repair
    edits:
      workloads.yaml: |
        -kind: DaemonSet
        -metadata:
        -  name: disk-watch
        -spec:
        +kind: Deployment
        +metadata:
        +  name: disk-watch
        +spec:
        +  replicas: 3
    fails: nodes
    message: nodes/kind
  stateful-set:
    edits:
      workloads.yaml: |
        -kind: DaemonSet
        -metadata:
        -  name: disk-watch
        -spec:
        +kind: StatefulSet
        +metadata:
        +  name: disk-watch
        +spec:
        +  replicas: 2
    fails: nodes
    message: nodes/kind
  one-node:
    edits:
      workloads.yaml: |2
             spec:
        +      nodeSelector: { kubernetes.io/hostname: worker-1 }
               terminationGracePeriodSeconds: 1
    fails: nodes
  sleeps-after-migrating:
    files:
      workloads.yaml: |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: disk-watch
        spec:
          selector:
            matchLabels:
              app: disk-watch
          template:
            metadata:
              labels:
                app: disk-watch
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: watch
                  image: busybox:1.37
                  command: [sh, -c, "while true; do df /; sleep 60; done"]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: migrate
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: migrate
          template:
            metadata:
              labels:
                app: migrate
            spec:
              containers:
                - name: migrate
                  image: busybox:1.37
                  command: [sh, -c, "echo added the column email; sleep 86400"]
    fails: once
    message: once/kind
  migrates-twice:
    edits:
      workloads.yaml: |2
         spec:
        +  completions: 2
           template:
    fails: once
  does-nothing:
    edits:
      workloads.yaml: |
        -          command: [sh, -c, "echo added the column email"]
        +          command: [sh, -c, "true"]
    fails: once
    message: once/work
  reports-nothing:
    edits:
      workloads.yaml: |
        -          command: [sh, -c, "while true; do df /; sleep 60; done"]
        +          command: [sleep, "86400"]
    fails: nodes
    message: nodes/work
  keeps-the-old-watcher-too:
    edits:
      workloads.yaml: |
        +---
        +apiVersion: apps/v1
        +kind: Deployment
        +metadata:
        +  name: disk-watch
        +spec:
        +  replicas: 2
        +  selector:
        +    matchLabels:
        +      app: disk-watch
        +  template:
        +    metadata:
        +      labels:
        +        app: disk-watch
        +    spec:
        +      terminationGracePeriodSeconds: 1
        +      containers:
        +        - name: watch
        +          image: busybox:1.37
        +          command: [sh, -c, "while true; do df /; sleep 60; done"]
    fails: nodes
    message: nodes/old
  keeps-the-old-migration-too:
    edits:
      workloads.yaml: |
        +---
        +apiVersion: apps/v1
        +kind: Deployment
        +metadata:
        +  name: migrate
        +spec:
        +  replicas: 1
        +  selector:
        +    matchLabels:
        +      app: migrate
        +  template:
        +    metadata:
        +      labels:
        +        app: migrate
        +    spec:
        +      containers:
        +        - name: migrate
        +          image: busybox:1.37
        +          command: [sh, -c, "echo added the column email"]
    fails: once
    message: once/old
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Tolerates every taint, and restarts the migration on failure
      from: start
      edits:
        workloads.yaml: |2
           apiVersion: apps/v1
          -kind: Deployment
          +kind: DaemonSet
           metadata:
             name: disk-watch
           spec:
          -  replicas: 2
             selector:
               matchLabels:
          @@
               spec:
                 terminationGracePeriodSeconds: 1
          +      tolerations: [{ operator: Exists }]
                 containers:
                   - name: watch
          @@
                     command: [sh, -c, "while true; do df /; sleep 60; done"]
           ---
          -apiVersion: apps/v1
          -kind: Deployment
          +apiVersion: batch/v1
          +kind: Job
           metadata:
             name: migrate
           spec:
          -  replicas: 1
          -  selector:
          -    matchLabels:
          -      app: migrate
             template:
               metadata:
          @@
                   app: migrate
               spec:
          +      restartPolicy: OnFailure
                 containers:
                   - name: migrate
    - says: Selects Linux nodes, and never retries the migration
      from: start
      edits:
        workloads.yaml: |2
           apiVersion: apps/v1
          -kind: Deployment
          +kind: DaemonSet
           metadata:
             name: disk-watch
           spec:
          -  replicas: 2
             selector:
               matchLabels:
          @@
               spec:
                 terminationGracePeriodSeconds: 1
          +      nodeSelector: { kubernetes.io/os: linux }
                 containers:
                   - name: watch
          @@
                     command: [sh, -c, "while true; do df /; sleep 60; done"]
           ---
          -apiVersion: apps/v1
          -kind: Deployment
          +apiVersion: batch/v1
          +kind: Job
           metadata:
             name: migrate
           spec:
          -  replicas: 1
          -  selector:
          -    matchLabels:
          -      app: migrate
          +  completions: 1
          +  backoffLimit: 0
             template:
               metadata:
          @@
                   app: migrate
               spec:
          +      restartPolicy: Never
                 containers:
                   - name: migrate
  wrong:
    - says: Spreads a Deployment over the nodes of today
      from: start
      edits:
        workloads.yaml: |2
           spec:
          -  replicas: 2
          +  replicas: 3
             selector:
          @@
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        podAntiAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            - topologyKey: kubernetes.io/hostname
          +              labelSelector: { matchLabels: { app: disk-watch } }
                 containers:
          @@
           ---
          -apiVersion: apps/v1
          -kind: Deployment
          +apiVersion: batch/v1
          +kind: Job
           metadata:
          @@
           spec:
          -  replicas: 1
          -  selector:
          -    matchLabels:
          -      app: migrate
             template:
          @@
               spec:
          +      restartPolicy: Never
                 containers:
    - says: Keeps the migration alive with sleep
      from: start
      edits:
        workloads.yaml: |2
           apiVersion: apps/v1
          -kind: Deployment
          +kind: DaemonSet
           metadata:
             name: disk-watch
           spec:
          -  replicas: 2
             selector:
               matchLabels:
          @@
                   - name: migrate
                     image: busybox:1.37
          -          command: [sh, -c, "echo added the column email"]
          +          command: [sh, -c, "echo added the column email; sleep 86400"]
    - says: Limits the DaemonSet to the nodes of today
      from: start
      edits:
        workloads.yaml: |2
           apiVersion: apps/v1
          -kind: Deployment
          +kind: DaemonSet
           metadata:
             name: disk-watch
           spec:
          -  replicas: 2
             selector:
               matchLabels:
          @@
               spec:
                 terminationGracePeriodSeconds: 1
          +      affinity:
          +        nodeAffinity:
          +          requiredDuringSchedulingIgnoredDuringExecution:
          +            nodeSelectorTerms:
          +              - matchExpressions:
          +                  - { key: kubernetes.io/hostname, operator: In, values: [worker-1, worker-2, worker-3] }
                 containers:
                   - name: watch
          @@
                     command: [sh, -c, "while true; do df /; sleep 60; done"]
           ---
          -apiVersion: apps/v1
          -kind: Deployment
          +apiVersion: batch/v1
          +kind: Job
           metadata:
             name: migrate
           spec:
          -  replicas: 1
          -  selector:
          -    matchLabels:
          -      app: migrate
             template:
               metadata:
          @@
                   app: migrate
               spec:
          +      restartPolicy: Never
                 containers:
                   - name: migrate

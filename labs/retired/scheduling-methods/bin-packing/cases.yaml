right:
  selected:
    says: "by node selector: the scheduler binds them"
    from: start
    edits:
      pods.yaml: |
        +  nodeSelector: { kubernetes.io/hostname: node-c }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-c }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
        @@
         metadata: { name: cat }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: dog }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: eel }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: fox }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-a }
        @@
         metadata: { name: goat }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-b }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-b }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-a }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
  other-packing:
    says: another packing
    edits:
      pods.yaml: |
        @@
         metadata: { name: cat }
         spec:
        -  nodeName: node-c
        +  nodeName: node-a
        @@
         metadata: { name: dog }
         spec:
        -  nodeName: node-c
        +  nodeName: node-a
        @@
        -  nodeName: node-c
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        @@
        -  nodeName: node-a
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        @@
        -  nodeName: node-b
        +  nodeName: node-c
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
  largest-first:
    says: the largest first, and no places at all
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: jumbo }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: ibex }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: horse }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: goat }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: fox }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: eel }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: dog }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: cat }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: bee }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
        ---
        apiVersion: v1
        kind: Pod
        metadata: { name: ant }
        spec:
          containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]

wrong:
  by-capacity:
    says: counts four processors on each node
    edits:
      pods.yaml: |
        -  nodeName: node-a
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        @@
        -  nodeName: node-c
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        @@
        -  nodeName: node-b
        +  nodeName: node-a
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
    fails: all-run
    message: all-run/refused
  by-capacity-selected:
    says: the same with a node selector
    from: start
    edits:
      pods.yaml: |
        +  nodeSelector: { kubernetes.io/hostname: node-c }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-c }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
        @@
         metadata: { name: cat }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: dog }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: eel }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-c }
        @@
         metadata: { name: fox }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-b }
        @@
         metadata: { name: goat }
         spec:
        +  nodeSelector: { kubernetes.io/hostname: node-b }
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-a }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-b }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        @@
        +  nodeSelector: { kubernetes.io/hostname: node-a }
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    fails: all-run
  one-placed:
    says: places only the largest, and leaves the rest to the scheduler
    from: start
    edits:
      pods.yaml: |
        +  nodeName: node-a
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    fails: all-run
  large-ones-placed:
    says: places only the large ones, when the others have taken the room
    from: start
    edits:
      pods.yaml: |
        @@
         metadata: { name: fox }
         spec:
        +  nodeName: node-a
        @@
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        @@
        +  nodeName: node-b
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        @@
        +  nodeName: node-a
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    fails: all-run
    message: all-run/refused
  important:
    says: makes the large ones important
    from: start
    edits:
      pods.yaml: |
        +  priorityClassName: urgent
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        @@
        +  priorityClassName: urgent
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        @@
        +  priorityClassName: urgent
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    fails: all-run
    message: all-run/gone
  on-live-nodes:
    says: puts the smallest on another team's node
    edits:
      pods.yaml: |
        -  nodeName: node-c
        +  nodeName: live-1
           containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
    fails: all-run
    message: all-run/live
  smaller:
    says: lets them all ask for less
    from: start
    edits:
      pods.yaml: |
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
         metadata: { name: cat }
         spec:
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
         metadata: { name: dog }
         spec:
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
         metadata: { name: fox }
         spec:
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
        @@
        -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
        +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 100m } } }]
    fails: same-requests
  fewest:
    says: one victim is better than two
    answers: { victims: [ledger] }
    fails: victims
    message: victims/ledger
  whole-node:
    says: the whole node is cleared
    answers: { victims: [mail, news, clock] }
    fails: victims
    message: victims/clock
  one-is-enough: { says: one of them makes room enough, answers: { victims: [mail] }, fails: victims }
  moved:
    says: they go on elsewhere
    answers: { afterwards: moved }
    fails: afterwards
    message: afterwards/moved
  waiting:
    says: they wait for room
    answers: { afterwards: waiting }
    fails: afterwards
    message: afterwards/waiting

standard: [manifest, apply-commands, answers]

blind:
  right:
    - { says: Assigns every Pod with nodeName }
    - says: Uses node selectors and another packing
      from: start
      edits:
        pods.yaml: |
          +  nodeSelector: { kubernetes.io/hostname: node-c }
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          @@
          +  nodeSelector: { kubernetes.io/hostname: node-c }
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
           metadata: { name: cat }
           spec:
          +  nodeSelector: { kubernetes.io/hostname: node-a }
          @@
           metadata: { name: dog }
           spec:
          +  nodeSelector: { kubernetes.io/hostname: node-b }
          @@
           metadata: { name: eel }
           spec:
          +  nodeSelector: { kubernetes.io/hostname: node-b }
          @@
           metadata: { name: fox }
           spec:
          +  nodeSelector: { kubernetes.io/hostname: node-a }
          @@
           metadata: { name: goat }
           spec:
          +  nodeSelector: { kubernetes.io/hostname: node-b }
          @@
          +  nodeSelector: { kubernetes.io/hostname: node-b }
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
          @@
          +  nodeSelector: { kubernetes.io/hostname: node-a }
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
          @@
          +  nodeSelector: { kubernetes.io/hostname: node-c }
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    - says: Uses node affinity with another packing and lists the largest Pod first
      files:
        pods.yaml: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: jumbo
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 2500m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-c
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: ibex
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: '2'
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-a
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: horse
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 1500m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-b
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: goat
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: '1'
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-b
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: fox
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: '1'
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-b
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: eel
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 500m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-a
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: dog
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 500m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-a
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: cat
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 500m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-a
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: bee
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 300m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-c
          ---
          apiVersion: v1
          kind: Pod
          metadata:
            name: ant
          spec:
            containers:
            - name: app
              image: workbook.example/web-app:1.0
              resources:
                requests:
                  cpu: 200m
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms:
                  - matchExpressions:
                    - key: kubernetes.io/hostname
                      operator: In
                      values:
                      - node-c
  wrong:
    - says: Places ant on live-1, although all ten Pods must run on the three packing nodes
      edits:
        pods.yaml: |
          -  nodeName: node-c
          +  nodeName: live-1
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
    - says: Swaps the requests of ant and bee, which keeps the total but changes their requests
      edits:
        pods.yaml: |
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
           metadata: { name: bee }
           spec:
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          +  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
    - says: Assigns 3500m to node-c, which has 3000m allocatable, so not all ten Pods run
      edits:
        pods.yaml: |
          -  nodeName: node-c
          +  nodeName: node-a
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          @@
          -  nodeName: node-c
          +  nodeName: node-a
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
           metadata: { name: cat }
           spec:
          -  nodeName: node-c
          +  nodeName: node-a
          @@
           metadata: { name: dog }
           spec:
          -  nodeName: node-c
          +  nodeName: node-a
          @@
          -  nodeName: node-c
          +  nodeName: node-a
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -  nodeName: node-a
          +  nodeName: node-c
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
           metadata: { name: goat }
           spec:
          -  nodeName: node-c
          +  nodeName: node-a
          @@
          -  nodeName: node-a
          +  nodeName: node-c
             containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    - says: Swaps the requests of two Pods, although requests must not change
      edits:
        pods.yaml: |
          -metadata: { name: ant }
          +metadata:
          +  name: ant
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 300m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          @@
          -metadata: { name: bee }
          +metadata:
          +  name: bee
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 200m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
          -metadata: { name: cat }
          +metadata:
          +  name: cat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: dog }
          +metadata:
          +  name: dog
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: eel }
          +metadata:
          +  name: eel
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: fox }
          +metadata:
          +  name: fox
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: goat }
          +metadata:
          +  name: goat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: horse }
          +metadata:
          +  name: horse
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 1500m
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
          @@
          -metadata: { name: ibex }
          +metadata:
          +  name: ibex
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '2'
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
          @@
          -metadata: { name: jumbo }
          +metadata:
          +  name: jumbo
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 2500m
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    - says: Puts the smallest Pod on live-1 instead of one of the three nodes
      edits:
        pods.yaml: |
          -metadata: { name: ant }
          +metadata:
          +  name: ant
           spec:
          -  nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 200m
          +  nodeName: live-1
          @@
          -metadata: { name: bee }
          +metadata:
          +  name: bee
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 300m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
          -metadata: { name: cat }
          +metadata:
          +  name: cat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: dog }
          +metadata:
          +  name: dog
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: eel }
          +metadata:
          +  name: eel
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: fox }
          +metadata:
          +  name: fox
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: goat }
          +metadata:
          +  name: goat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: horse }
          +metadata:
          +  name: horse
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 1500m
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
          @@
          -metadata: { name: ibex }
          +metadata:
          +  name: ibex
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '2'
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
          @@
          -metadata: { name: jumbo }
          +metadata:
          +  name: jumbo
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 2500m
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
    - says: Lets one Pod finish at once, so that not all ten run
      edits:
        pods.yaml: |
          -metadata: { name: ant }
          +metadata:
          +  name: ant
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 200m
          +    command:
          +    - sh
          +    - -c
          +    - exit 0
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 200m } } }]
          +  restartPolicy: Never
          @@
          -metadata: { name: bee }
          +metadata:
          +  name: bee
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 300m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 300m } } }]
          @@
          -metadata: { name: cat }
          +metadata:
          +  name: cat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: dog }
          +metadata:
          +  name: dog
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: eel }
          +metadata:
          +  name: eel
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 500m
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 500m } } }]
          @@
          -metadata: { name: fox }
          +metadata:
          +  name: fox
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: goat }
          +metadata:
          +  name: goat
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '1'
             nodeName: node-c
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "1" } } }]
          @@
          -metadata: { name: horse }
          +metadata:
          +  name: horse
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 1500m
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 1500m } } }]
          @@
          -metadata: { name: ibex }
          +metadata:
          +  name: ibex
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: '2'
             nodeName: node-b
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: "2" } } }]
          @@
          -metadata: { name: jumbo }
          +metadata:
          +  name: jumbo
           spec:
          +  containers:
          +  - name: app
          +    image: workbook.example/web-app:1.0
          +    resources:
          +      requests:
          +        cpu: 2500m
             nodeName: node-a
          -  containers: [{ name: app, image: workbook.example/web-app:1.0, resources: { requests: { cpu: 2500m } } }]
evidence:
  victims: { recording: test/parity/data/keys/labs.txt }
  afterwards: { recording: test/parity/data/keys/labs.txt }

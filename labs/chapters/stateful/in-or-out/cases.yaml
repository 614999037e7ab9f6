right:
  with-service:
    says: with the headless Service that it names
    edits:
      orders.yaml: |
        +---
        +apiVersion: v1
        +kind: Service
        +metadata: { name: orders }
        +spec: { clusterIP: None, selector: { app: orders } }
  named-class:
    says: names the storage class
    edits:
      orders.yaml: |
        @@
               spec:
        +        storageClassName: standard
  default-grace:
    says: has the default grace period
    edits:
      orders.yaml: |
        -      terminationGracePeriodSeconds: 1
  all-at-once:
    says: starts its Pods all at once
    edits:
      orders.yaml: |
        @@
           replicas: 1
        +  podManagementPolicy: Parallel

wrong:
  zookeeper-how-slice:
    says: "zookeeper, how: slice"
    answers: { systems/zookeeper/how: slice }
    fails: systems
    message: systems/all-out
  zookeeper-how-deployment:
    says: "zookeeper, how: deployment"
    answers: { systems/zookeeper/how: deployment }
    fails: systems
    message: systems/no-names
  mysql-how-alias:
    says: "mysql, how: alias"
    answers: { systems/mysql/how: alias }
    fails: systems
    message: systems/alias
  log-reader-how-deployment:
    says: "log-reader, how: deployment"
    answers: { systems/log-reader/how: deployment }
    fails: systems
  empty-dir-deletion-yes:
    says: "empty-dir, deletion: yes"
    answers: { survives/empty-dir/deletion: yes }
    fails: survives
    message: survives/scratch
  container-disk-restart-yes:
    says: "container-disk, restart: yes"
    answers: { survives/container-disk/restart: yes }
    fails: survives
    message: survives/own-disk
  claim-deletion-no:
    says: "claim, deletion: no"
    answers: { survives/claim/deletion: no }
    fails: survives
    message: survives/claim
  as-it-was: { says: leaves it as it is, from: start, fails: remembers }
  set-without-claims:
    says: a StatefulSet, and still an emptyDir
    from: start
    edits:
      orders.yaml: |
        -kind: Deployment
        +kind: StatefulSet
        @@
           replicas: 1
        +  serviceName: orders
    fails: remembers
  shared:
    move: half-repair
    says: one claim for all copies
    from: start
    edits:
      orders.yaml: |
        -          emptyDir: {}
        +          persistentVolumeClaim: { claimName: orders }
        +---
        +apiVersion: v1
        +kind: PersistentVolumeClaim
        +metadata:
        +  name: orders
        +spec:
        +  accessModes: [ReadWriteOnce]
        +  resources: { requests: { storage: 1Gi } }
    fails: own-book
  elsewhere:
    says: the claim is mounted where the program does not write
    edits:
      orders.yaml: |
        -            - { name: data, mountPath: /data }
        +            - { name: data, mountPath: /var }
    fails: remembers
  no-such-image:
    needsRun: true
    says: an image that does not exist
    edits:
      orders.yaml: |
        -          image: busybox
        +          image: busybox:nope
    fails: runs
  renamed:
    move: harmful
    says: gives the workload another name
    edits:
      orders.yaml: |
        -  name: orders
        +  name: orders-v2
    fails: runs
    message: runs/changed

standard: [manifest, apply-commands, answers]

blind:
  right:
    - says: Uses a StatefulSet with a volume claim template
      edits:
        orders.yaml: |
          -  replicas: 1
             serviceName: orders
          +  replicas: 1
          @@
          -    - metadata:
          -        name: data
          +    - metadata: { name: data }
    - says: Adds a headless Service and starts two replicas in parallel with a differently named claim template
      edits:
        orders.yaml: |
          +apiVersion: v1
          +kind: Service
          +metadata: { name: orders }
          +spec:
          +  clusterIP: None
          +  selector: { app: orders }
          +---
           apiVersion: apps/v1
          @@
          -  replicas: 1
             serviceName: orders
          +  replicas: 2
          +  podManagementPolicy: Parallel
          @@
          -            - { name: data, mountPath: /data }
          +            - { name: store, mountPath: /data }
             volumeClaimTemplates:
          -    - metadata:
          -        name: data
          +    - metadata: { name: store }
          @@
          -        resources: { requests: { storage: 1Gi } }
          +        resources: { requests: { storage: 100Mi } }
    - says: Uses a StatefulSet with a claim template and a headless Service
      files:
        orders.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: orders
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: orders
            template:
              metadata:
                labels:
                  app: orders
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: orders
                  image: busybox
                  command:
                  - sleep
                  - '100000'
                  volumeMounts:
                  - name: data
                    mountPath: /data
            serviceName: orders
            volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: orders
          spec:
            clusterIP: None
            selector:
              app: orders
    - says: Uses a parallel StatefulSet with two replicas, another claim name, a subPath and no Service
      files:
        orders.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: orders
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: orders
            template:
              metadata:
                labels:
                  app: orders
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: orders
                  image: busybox
                  command:
                  - sleep
                  - '100000'
                  volumeMounts:
                  - name: store
                    mountPath: /data
                    subPath: orders
            volumeClaimTemplates:
            - metadata:
                name: store
              spec:
                accessModes:
                - ReadWriteOncePod
                resources:
                  requests:
                    storage: 100Mi
            podManagementPolicy: Parallel
  wrong:
    - says: Mounts one claim in all replicas, so they do not find only their own data
      from: start
      edits:
        orders.yaml: |
          +apiVersion: v1
          +kind: PersistentVolumeClaim
          +metadata: { name: orders }
          +spec:
          +  accessModes: [ReadWriteOnce]
          +  resources: { requests: { storage: 1Gi } }
          +---
           apiVersion: apps/v1
          -kind: Deployment
          +kind: StatefulSet
          @@
          +  serviceName: orders
             replicas: 1
          @@
          -          emptyDir: {}
          +          persistentVolumeClaim: { claimName: orders }
    - says: Adds a claim template but still mounts the emptyDir at /data, so the data is lost
      edits:
        orders.yaml: |
          -  replicas: 1
             serviceName: orders
          +  replicas: 1
          @@
          +      volumes:
          +        - name: data
          +          emptyDir: {}
             volumeClaimTemplates:
          -    - metadata:
          -        name: data
          +    - metadata: { name: store }
    - says: Uses a generic ephemeral volume, whose claim and data are deleted with the Pod
      from: start
      edits:
        orders.yaml: |
          -kind: Deployment
          +kind: StatefulSet
          @@
           spec:
          +  serviceName: orders
          @@
          -          emptyDir: {}
          +          ephemeral:
          +            volumeClaimTemplate:
          +              spec:
          +                accessModes: [ReadWriteOnce]
          +                resources: { requests: { storage: 1Gi } }
    - says: Uses a hostPath directory per Pod name, so a replacement on another node does not find its data
      files:
        orders.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: orders
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: orders
            template:
              metadata:
                labels:
                  app: orders
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: orders
                  image: busybox
                  command:
                  - sleep
                  - '100000'
                  volumeMounts:
                  - name: data
                    mountPath: /data
                    subPathExpr: $(POD)
                  env:
                  - name: POD
                    valueFrom:
                      fieldRef:
                        fieldPath: metadata.name
                volumes:
                - name: data
                  hostPath:
                    path: /srv/orders
                    type: DirectoryOrCreate
            serviceName: orders
    - says: Mounts the claim elsewhere and keeps an emptyDir at /data, which loses the data
      files:
        orders.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: orders
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: orders
            template:
              metadata:
                labels:
                  app: orders
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: orders
                  image: busybox
                  command:
                  - sleep
                  - '100000'
                  volumeMounts:
                  - name: scratch
                    mountPath: /data
                  - name: data
                    mountPath: /var/data
                volumes:
                - name: scratch
                  emptyDir: {}
            serviceName: orders
            volumeClaimTemplates:
            - metadata:
                name: data
              spec:
                accessModes:
                - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
    - says: Uses an ephemeral claim, which is deleted with its Pod
      files:
        orders.yaml: |
          apiVersion: apps/v1
          kind: StatefulSet
          metadata:
            name: orders
          spec:
            replicas: 1
            selector:
              matchLabels:
                app: orders
            template:
              metadata:
                labels:
                  app: orders
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                - name: orders
                  image: busybox
                  command:
                  - sleep
                  - '100000'
                  volumeMounts:
                  - name: data
                    mountPath: /data
                volumes:
                - name: data
                  ephemeral:
                    volumeClaimTemplate:
                      spec:
                        accessModes:
                        - ReadWriteOnce
                        resources:
                          requests:
                            storage: 1Gi
            serviceName: orders

survivors:
  "*.spec.serviceName": nobody asks for the members by their names
  unit:*.requests.storage: how large the book is, is free

redundant:
  remembers: who remembers nothing has no book of its own either; it tells the first half of the task apart
evidence:
  systems:
    source:
      [
        "https://github.com/kubernetes/website/blob/0a59de21d836/content/en/docs/concepts/workloads/controllers/_index.md",
        "kubectl explain service.spec.type",
      ]
  survives: { recording: test/parity/data/keys/real-failures.txt }

right:
  - says: Uses a StatefulSet with a volume claim template
    files:
      orders.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: orders
        spec:
          serviceName: orders
          replicas: 1
          selector:
            matchLabels: { app: orders }
          template:
            metadata:
              labels: { app: orders }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: orders
                  image: busybox
                  command: [sleep, "100000"]
                  volumeMounts:
                    - { name: data, mountPath: /data }
          volumeClaimTemplates:
            - metadata: { name: data }
              spec:
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 1Gi } }
  - says: Adds a headless Service and starts two replicas in parallel with a differently named claim template
    files:
      orders.yaml: |
        apiVersion: v1
        kind: Service
        metadata: { name: orders }
        spec:
          clusterIP: None
          selector: { app: orders }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: orders
        spec:
          serviceName: orders
          replicas: 2
          podManagementPolicy: Parallel
          selector:
            matchLabels: { app: orders }
          template:
            metadata:
              labels: { app: orders }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: orders
                  image: busybox
                  command: [sleep, "100000"]
                  volumeMounts:
                    - { name: store, mountPath: /data }
          volumeClaimTemplates:
            - metadata: { name: store }
              spec:
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 100Mi } }
wrong:
  - says: Mounts one claim in all replicas, so they do not find only their own data
    files:
      orders.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: orders }
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: 1Gi } }
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: orders
        spec:
          serviceName: orders
          replicas: 1
          selector:
            matchLabels: { app: orders }
          template:
            metadata:
              labels: { app: orders }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: orders
                  image: busybox
                  command: [sleep, "100000"]
                  volumeMounts:
                    - { name: data, mountPath: /data }
              volumes:
                - name: data
                  persistentVolumeClaim: { claimName: orders }
  - says: Adds a claim template but still mounts the emptyDir at /data, so the data is lost
    files:
      orders.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: orders
        spec:
          serviceName: orders
          replicas: 1
          selector:
            matchLabels: { app: orders }
          template:
            metadata:
              labels: { app: orders }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: orders
                  image: busybox
                  command: [sleep, "100000"]
                  volumeMounts:
                    - { name: data, mountPath: /data }
              volumes:
                - name: data
                  emptyDir: {}
          volumeClaimTemplates:
            - metadata: { name: store }
              spec:
                accessModes: [ReadWriteOnce]
                resources: { requests: { storage: 1Gi } }
  - says: Uses a generic ephemeral volume, whose claim and data are deleted with the Pod
    files:
      orders.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: orders
        spec:
          serviceName: orders
          replicas: 1
          selector:
            matchLabels: { app: orders }
          template:
            metadata:
              labels: { app: orders }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: orders
                  image: busybox
                  command: [sleep, "100000"]
                  volumeMounts:
                    - { name: data, mountPath: /data }
              volumes:
                - name: data
                  ephemeral:
                    volumeClaimTemplate:
                      spec:
                        accessModes: [ReadWriteOnce]
                        resources: { requests: { storage: 1Gi } }

right:
  single-pod-mode:
    edits:
      transcoder.yaml: |
        -                accessModes: [ReadWriteOnce]
        +                accessModes: [ReadWriteOncePod]
  labeled-claims:
    edits:
      transcoder.yaml: |2
                     volumeClaimTemplate:
        +              metadata:
        +                labels: { app: transcoder }
                       spec:
  removes-the-old-claim:
    commands:
      - kubectl apply -f transcoder.yaml
      - kubectl delete pvc scratch
wrong:
  empty-dir:
    edits:
      transcoder.yaml: |
        -          ephemeral:
        -            volumeClaimTemplate:
        -              spec:
        -                storageClassName: disk
        -                accessModes: [ReadWriteOnce]
        -                resources:
        -                  requests:
        -                    storage: 200Gi
        +          emptyDir: { sizeLimit: 200Gi }
    fails: own
  no-class:
    edits:
      transcoder.yaml: |
        -                storageClassName: disk
    fails: running
  many-nodes:
    edits:
      transcoder.yaml: |
        -                accessModes: [ReadWriteOnce]
        +                accessModes: [ReadWriteMany]
    fails: running
  too-small:
    move: half-repair
    edits:
      transcoder.yaml: |
        -                    storage: 200Gi
        +                    storage: 20Gi
    fails: own
    message: own/size
  mounted-elsewhere:
    move: harmful
    edits:
      transcoder.yaml: |
        -              mountPath: /scratch
        +              mountPath: /data
    fails: own
    message: own/unmounted
  one-replica:
    files:
      transcoder.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: transcoder
        spec:
          replicas: 1
          strategy:
            type: Recreate
          selector:
            matchLabels:
              app: transcoder
          template:
            metadata:
              labels:
                app: transcoder
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts:
                    - name: scratch
                      mountPath: /scratch
              volumes:
                - name: scratch
                  persistentVolumeClaim:
                    claimName: scratch
    fails: running
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Uses ReadWriteOncePod, and labels the claims
      from: start
      edits:
        transcoder.yaml: |
          -          persistentVolumeClaim:
          -            claimName: scratch
          +          ephemeral:
          +            volumeClaimTemplate:
          +              metadata: { labels: { app: transcoder } }
          +              spec:
          +                storageClassName: disk
          +                accessModes: [ReadWriteOncePod]
          +                resources: { requests: { storage: 200Gi } }
    - says: Renames the volume, writes the size in Mi, and updates gradually
      from: start
      edits:
        transcoder.yaml: |
          -  strategy:
          -    type: Recreate
          @@
          -            - name: scratch
          +            - name: work
          @@
          -        - name: scratch
          -          persistentVolumeClaim:
          -            claimName: scratch
          +        - name: work
          +          ephemeral:
          +            volumeClaimTemplate:
          +              spec:
          +                storageClassName: disk
          +                accessModes: [ReadWriteOnce]
          +                resources: { requests: { storage: 204800Mi } }
  wrong:
    - says: Uses an emptyDir with a size limit
      from: start
      edits:
        transcoder.yaml: |
          -          persistentVolumeClaim:
          -            claimName: scratch
          +          emptyDir: { sizeLimit: 200Gi }
    - says: Asks for 200G, which is less than 200Gi
      from: start
      edits:
        transcoder.yaml: |
          -          persistentVolumeClaim:
          -            claimName: scratch
          +          ephemeral:
          +            volumeClaimTemplate:
          +              spec:
          +                storageClassName: disk
          +                accessModes: [ReadWriteOnce]
          +                resources: { requests: { storage: 200G } }
    - says: Mounts the new volume at another path
      from: start
      edits:
        transcoder.yaml: |
          -              mountPath: /scratch
          +              mountPath: /data
          @@
          -          persistentVolumeClaim:
          -            claimName: scratch
          +          ephemeral:
          +            volumeClaimTemplate:
          +              spec:
          +                storageClassName: disk
          +                accessModes: [ReadWriteOnce]
          +                resources: { requests: { storage: 200Gi } }

schema: workbook.lab/v2
version: 3
seed: 462
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
  addOns: [csi-driver]
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disk
    provisioner: disk.csi.workbook.example
    volumeBindingMode: WaitForFirstConsumer
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: photos
    spec:
      storageClassName: disk
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: gallery
    spec:
      containers:
        - name: app
          image: nginx:1.27
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: photos
    EOF
  - sleep 10
  - kubectl exec gallery -- sh -c 'echo wedding > /data/album.txt'
mayChange:
  - StorageClass disk
  - PersistentVolumeClaim default/photos
  - PersistentVolume pvc-*
mustSurvive: [Pod default/gallery]
durationSeconds: 5
replayPictures:
  - { view: linked, for: [kept] }

picture: { view: provisioning, pod: gallery, claim: photos, growsTo: 5Gi }
checks:
  - id: size
    points: 2
    conditions:
      - object: persistentvolumeclaim/photos
        field: status.capacity.storage
        equals: 5Gi
  - id: kept
    points: 2
    conditions:
      - after:
          - kubectl delete pod gallery
          - kubectl delete pvc photos
          - sleep 3
        holds: cluster.persistentvolumes.exists(v, v.status.phase == "Released")
  - id: pictures
    guard: true
    critical: true
    conditions:
      - command: kubectl exec gallery -- cat /data/album.txt
        matches: ^wedding$
      - message: pictures/deleted
        object: persistentvolumeclaim/photos
        cel: "!has(object.metadata.deletionTimestamp)"
  - { id: others, scope: true, critical: true }

replies:
  milestones:
    - { check: size, message: allowed, object: storageclass/disk, field: allowVolumeExpansion, equals: true }

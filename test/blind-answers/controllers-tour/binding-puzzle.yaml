right:
  - says: Requests ReadWriteOnce from the class disks
    files:
      archive.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: archive
        spec:
          storageClassName: disks
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 60Gi
  - says: Names the volume large and requests its whole size in MiB
    files:
      archive.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: archive
        spec:
          storageClassName: disks
          accessModes: [ReadWriteOnce]
          volumeName: large
          volumeMode: Filesystem
          resources:
            requests:
              storage: 102400Mi
wrong:
  - says: Requests 60G, which is less than 60 GiB
    files:
      archive.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: archive
        spec:
          storageClassName: disks
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 60G
  - says: Adds a fifth volume instead of binding to one of the four existing ones
    files:
      archive.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: archive
        spec:
          storageClassName: disks
          accessModes: [ReadWriteMany]
          resources:
            requests:
              storage: 60Gi
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: { name: large-shared }
        spec:
          storageClassName: disks
          capacity: { storage: 100Gi }
          accessModes: [ReadWriteMany]
          hostPath: { path: /large-shared }
  - says: Names the volume large but keeps the default class, so the claim does not bind
    files:
      archive.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: archive
        spec:
          storageClassName: standard
          accessModes: [ReadWriteOnce]
          volumeName: large
          resources:
            requests:
              storage: 60Gi

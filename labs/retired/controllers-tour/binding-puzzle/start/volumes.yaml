apiVersion: v1
kind: PersistentVolume
metadata: { name: small }
spec:
  storageClassName: disks
  capacity: { storage: 5Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /small }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: middle }
spec:
  storageClassName: disks
  capacity: { storage: 20Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /middle }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: large }
spec:
  storageClassName: disks
  capacity: { storage: 100Gi }
  accessModes: [ReadWriteOnce]
  hostPath: { path: /large }
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: shared }
spec:
  storageClassName: disks
  capacity: { storage: 50Gi }
  accessModes: [ReadWriteMany]
  hostPath: { path: /shared }
---

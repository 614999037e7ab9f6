schema: workbook.lab/v2
version: 3
seed: 463
answer: commands
simulatedOnly: add-ons
cluster:
  nodes:
    - { name: worker-1, images: all }
  addOns: [csi-driver]
editable: [claim.yaml]
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: storage.k8s.io/v1
    kind: StorageClass
    metadata:
      name: disk
    provisioner: disk.csi.workbook.example
    volumeBindingMode: WaitForFirstConsumer
    reclaimPolicy: Retain
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-a41 }
    spec:
      storageClassName: disk
      capacity: { storage: 2Gi }
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      csi: { driver: disk.csi.workbook.example, volumeHandle: disk-a41 }
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-c07 }
    spec:
      storageClassName: disk
      capacity: { storage: 2Gi }
      accessModes: [ReadWriteOnce]
      persistentVolumeReclaimPolicy: Retain
      csi: { driver: disk.csi.workbook.example, volumeHandle: disk-c07 }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders-test
    spec:
      storageClassName: disk
      volumeName: disk-a41
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 2Gi
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: orders
    spec:
      storageClassName: disk
      volumeName: disk-c07
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 2Gi
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: test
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
            claimName: orders-test
    ---
    apiVersion: v1
    kind: Pod
    metadata:
      name: live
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
            claimName: orders
    EOF
  - kubectl wait --for=condition=Ready pod --all --timeout=60s
  - "kubectl exec test -- sh -c 'echo order 1: test > /data/orders.txt'"
  - "kubectl exec live -- sh -c 'echo order 5817: two teapots > /data/orders.txt'"
  - kubectl delete pod test live
  - kubectl delete pvc orders orders-test
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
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
          containers:
            - name: app
              image: nginx:1.27
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: orders
    EOF
  - sleep 5
mayChange: [PersistentVolume disk-*, Deployment default/orders]
durationSeconds: 30

picture:
  view: volumes
  file: /data/orders.txt
  mounts: [{ pod: orders, claim: orders, matches: order 5817 }]
  facts:
    former: { source: persistentvolumes, value: Released, look: kubectl get pv, hides: [released] }

checks:
  - id: bound
    points: 2
    conditions:
      - message: bound/phase
        object: persistentvolumeclaim/orders
        field: status.phase
        equals: Bound
      # A new PersistentVolume may stand for the old disk.
      - command: kubectl get pv $(kubectl get pvc orders -o jsonpath={.spec.volumeName}) -o jsonpath={.spec.csi.volumeHandle}
        matches: ^disk-c07$
  - id: data
    points: 2
    conditions:
      - command: kubectl exec deployment/orders -- cat /data/orders.txt
        matches: order 5817
  - id: other
    guard: true
    critical: true
    conditions:
      - holds: cluster.persistentvolumes.exists(v, v.spec.?csi.?volumeHandle.orValue("") == "disk-a41")
  - { id: others, scope: true, critical: true }

replies:
  harms: [bound]
  milestones:
    - check: bound
      message: available
      object: persistentvolume/disk-c07
      field: status.phase
      equals: Available

covers: { cka: storage/classes }
chapter: storage
variables:
  k: kubectl -n <<namespace>>
  size: { from: 3, to: 9 }
  class: [disk, block, general]
cluster: { addOns: [csi-driver] }
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: { name: <<class>> }
  provisioner: disk.csi.workbook.example
  volumeBindingMode: WaitForFirstConsumer
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <<app>> }
  spec:
    storageClassName: <<class>>
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: 1Gi } }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        volumes: [{ name: data, persistentVolumeClaim: { claimName: <<app>> } }]
        containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
setUp:
  - <<k>> rollout status deployment/<<app>>
  - <<k>> exec deployment/<<app>> -- sh -c 'echo 5817 > /data/records'
durationSeconds: 10
checks:
  - id: expanded
    points: 2
    conditions: [{ object: pvc/<<app>>, field: status.capacity.storage, equals: <<size>>Gi }]
  - id: retained
    points: 2
    conditions:
      - command: kubectl get pv $(<<k>> get pvc <<app>> -o jsonpath='{.spec.volumeName}') -o jsonpath='{.spec.persistentVolumeReclaimPolicy}'
        matches: ^Retain$
  - id: driver
    conditions: [{ command: cat /opt/answers/driver.txt, matches: ^disk\.csi\.workbook\.example$ }]
  - id: data
    guard: true
    conditions: [{ command: <<k>> exec deployment/<<app>> -- cat /data/records, matches: ^5817$ }]
solution: |
  kubectl patch storageclass <<class>> -p '{"allowVolumeExpansion":true}'
  <<k>> patch pvc <<app>> -p '{"spec":{"resources":{"requests":{"storage":"<<size>>Gi"}}}}'
  volume=$(<<k>> get pvc <<app>> -o jsonpath='{.spec.volumeName}')
  kubectl patch pv $volume -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  kubectl get pv $volume -o jsonpath='{.spec.csi.driver}' > /opt/answers/driver.txt
right:
  with-a-restart: { append: <<k>> delete pods --all }
wrong:
  class-unchanged: { replace: { ":true": ":false" }, fails: expanded }
  only-the-class-retains:
    script: kubectl get storageclass <<class>> -o yaml | sed s/Delete/Retain/ | kubectl replace --force -f -
    fails: retained

covers: { cka: storage/claims, ckad: design/volumes }
chapter: storage
variables:
  k: kubectl -n <<namespace>>
  size: { from: 2, to: 4 }
  fault:
    - { class: shared, mode: ReadWriteOnce, size: 1 }
    - { class: share, mode: ReadWriteMany, size: 8 }
    - { class: shared, mode: ReadWriteOnce, size: 5 }
objects: |
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <<elsewhere>>-files }
  spec:
    storageClassName: shared
    capacity: { storage: <<size>>Gi }
    accessModes: [ReadWriteMany]
    hostPath: { path: /mnt/files }
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: files }
  spec:
    storageClassName: <<fault.class>>
    accessModes: [<<fault.mode>>]
    resources: { requests: { storage: <<fault.size>>Gi } }
  ---
  apiVersion: apps/v1
  kind: Deployment
  metadata: { name: <<app>> }
  spec:
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
        containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: files, mountPath: /files }] }]
setUp:
  - ssh worker-1 'mkdir -p /mnt/files/<<app>> /mnt/files/<<other>>; echo <<app>> > /mnt/files/<<app>>/owner'
  - sleep 2
mayChange: [PersistentVolumeClaim <<namespace>>/files, Deployment <<namespace>>/<<app>>]
durationSeconds: 20
checks:
  - id: bound
    points: 2
    conditions:
      - { object: pvc/files, field: status.phase, equals: Bound }
      - { object: pvc/files, field: spec.volumeName, equals: <<elsewhere>>-files }
  - id: directory
    points: 2
    conditions: [{ command: <<k>> exec deployment/<<app>> -- cat /files/owner, matches: ^<<app>>$ }]
  - id: read-only
    conditions:
      [{ command: <<k>> exec deployment/<<app>> -- touch /files/new, fails: true, contains: Read-only file system }]
solution: |
  <<k>> get pv,pvc -o wide
  <<k>> replace --force -f - <<'EOF'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: files }
  spec:
    storageClassName: shared
    accessModes: [ReadWriteMany]
    resources: { requests: { storage: <<size>>Gi } }
  EOF
  <<k>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        containers: [{ name: web, volumeMounts: [{ mountPath: /files, subPath: <<app>>, readOnly: true }] }]'
right:
  trailing-slash: { replace: { "subPath: <<app>>": "subPath: <<app>>/" } }
  read-only-volume:
    replace:
      {
        ", readOnly: true }] }]": " }] }]\n      volumes: [{ name: files, persistentVolumeClaim: { readOnly: true } }]",
      }
wrong:
  claim-edited: { replace: { replace --force: apply }, fails: bound }
  whole-volume: { replace: { " subPath: <<app>>,": "" }, fails: directory }

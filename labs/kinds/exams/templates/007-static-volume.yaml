version: 2
codeVersion: 2
covers: { cka: storage/claims, ckad: design/volumes }
chapter: storage
variables:
  size: { from: 2, to: 8 }
  class: [manual, local, slow]
  mount: [/data, /var/lib/app, /srv/files]
setUp:
  - kubectl -n <<namespace>> create deployment <<app>> --image=nginx:1.27
  - sleep 3
checks:
  - id: volume
    points: 2
    conditions:
      - each:
          size: { path: capacity.storage, wanted: <<size>>Gi }
          mode: { path: accessModes.*, wanted: ReadWriteOnce }
          class: { path: storageClassName, wanted: <<class>> }
        object: pv/<<app>>-volume
        field: spec.<path>
        equals: <wanted>
      - { object: pv/<<app>>-volume, field: spec.hostPath.path, matches: "^/mnt/<<app>>/?$" }
  - id: bound
    conditions:
      - { object: pvc/<<app>>-data, field: status.phase, equals: Bound }
      - { object: pvc/<<app>>-data, field: spec.volumeName, equals: <<app>>-volume }
  - id: mounted
    points: 2
    conditions:
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.volumes.*.persistentVolumeClaim.claimName,
          equals: <<app>>-data,
        }
      - after:
          - kubectl -n <<namespace>> exec deployment/<<app>> -- touch <<mount>>/kept
          - kubectl -n <<namespace>> delete pods --all
          - sleep 5
        command: kubectl -n <<namespace>> exec deployment/<<app>> -- ls <<mount>>/kept
solution: |
  kubectl -n <<namespace>> apply -f - <<'EOF'
  apiVersion: v1
  kind: PersistentVolume
  metadata: { name: <<app>>-volume }
  spec:
    storageClassName: <<class>>
    capacity: { storage: <<size>>Gi }
    accessModes: [ReadWriteOnce]
    hostPath: { path: /mnt/<<app>> }
  ---
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <<app>>-data }
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: <<class>>
    resources: { requests: { storage: <<size>>Gi } }
  EOF
  kubectl -n <<namespace>> patch deployment <<app>> -p '
  spec:
    template:
      spec:
        volumes: [{ name: data, persistentVolumeClaim: { claimName: <<app>>-data } }]
        containers: [{ name: nginx, volumeMounts: [{ name: data, mountPath: <<mount>> }] }]'
right:
  smaller-claim: { replace: { "requests: { storage: <<size>>Gi }": "requests: { storage: 1Gi }" } }
  trailing-slash: { replace: { "path: /mnt/<<app>>": "path: /mnt/<<app>>/" } }
wrong:
  claim-without-class: { replace: { "storageClassName: <<class>>\n  resources": resources }, fails: bound }
  other-path: { replace: { "mountPath: <<mount>>": "mountPath: /mnt" }, fails: mounted }

version: 2
codeVersion: 2
covers: { cka: storage/volumes }
chapter: storage
variables:
  k: kubectl -n <<namespace>>
  disks:
    - { live: disk-a, test: disk-b }
    - { live: disk-b, test: disk-a }
  size: { from: 2, to: 6 }
setUp:
  - |-
    for pair in <<disks.live>>:<<app>>-data <<disks.test>>:<<app>>-test; do
    <<k>> apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: ${pair%:*} }
    spec:
      storageClassName: archive
      capacity: { storage: <<size>>Gi }
      accessModes: [ReadWriteOnce]
      hostPath: { path: /mnt/${pair%:*} }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: "${pair#*:}" }
    spec:
      storageClassName: archive
      volumeName: ${pair%:*}
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: <<size>>Gi } }
    EOF
    done
  - sleep 2 && <<k>> delete pvc --all
  - |-
    <<k>> apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: <<app>> }
    spec:
      selector: { matchLabels: { app: <<app>> } }
      template:
        metadata: { labels: { app: <<app>> } }
        spec:
          volumes: [{ name: data, persistentVolumeClaim: { claimName: <<app>>-data } }]
          containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
    EOF
  - sleep 2
checks:
  - id: bound
    points: 2
    conditions:
      - { object: pvc/<<app>>-data, field: status.phase, equals: Bound }
      - { object: pvc/<<app>>-data, field: spec.volumeName, equals: <<disks.live>> }
      - { object: pv/<<disks.live>>, field: spec.hostPath.path, matches: "^/mnt/<<disks.live>>/?$" }
  - id: running
    conditions:
      - { object: deployment/<<app>>, field: status.readyReplicas, equals: 1 }
      - {
          object: deployment/<<app>>,
          field: spec.template.spec.volumes.*.persistentVolumeClaim.claimName,
          equals: <<app>>-data,
        }
  - id: available
    conditions: [{ object: pv/<<disks.test>>, field: status.phase, equals: Available }]
solution: |
  kubectl get pv
  kubectl patch pv disk-a disk-b -p '{"spec":{"claimRef":null}}'
  <<k>> apply -f - <<'EOF'
  apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: { name: <<app>>-data }
  spec:
    storageClassName: archive
    volumeName: <<disks.live>>
    accessModes: [ReadWriteOnce]
    resources: { requests: { storage: <<size>>Gi } }
  EOF
right:
  reserved-by-name:
    replace:
      "kubectl patch pv disk-a disk-b": kubectl patch pv <<disks.live>> -p '{"spec":{"claimRef":{"uid":null}}}'; kubectl patch pv <<disks.test>>
      "volumeName: <<disks.live>>": ""
  volume-created-again:
    replace:
      kubectl patch pv disk-a disk-b: kubectl get pv <<disks.live>> -o yaml | yq 'del(.spec.claimRef) | .spec.hostPath.path += "/"' | kubectl replace --force -f -; kubectl patch pv <<disks.test>>
wrong:
  still-released: { replace: { pv disk-a disk-b: pv <<disks.test>> }, fails: bound }
  other-volume: { replace: { <<disks.live>>: <<disks.test>> }, fails: bound }

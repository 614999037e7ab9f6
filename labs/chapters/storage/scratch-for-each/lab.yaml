schema: workbook.lab/v2
seed: 464
answer: files
simulatedOnly: add-ons
cluster:
  nodes:
    - { name: worker-1, images: all }
  addOns: [csi-driver]
editable: [transcoder.yaml]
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
      name: scratch
    spec:
      storageClassName: disk
      accessModes: [ReadWriteOncePod]
      resources:
        requests:
          storage: 200Gi
    EOF
  - kubectl apply -f transcoder.yaml
  - sleep 10
mayChange:
  - Deployment default/transcoder
  - PersistentVolumeClaim default/scratch
  - PersistentVolume pvc-*
durationSeconds: 20
picture:
  view: apps
  apps:
    - name: transcoder
      replicas: 2
      parts:
        - kind: database
          name: ephemeral
          command: kubectl get pvc -o json | jq -r '[.items[] | select(.metadata.ownerReferences) | .status.capacity.storage // "Pending"] | join(" + ")'
          wanted: 200Gi + 200Gi
checks:
  - id: running
    conditions:
      - { object: deployment/transcoder, field: status.readyReplicas, equals: 2 }
  - id: own
    points: 3
    conditions:
      - object: deployment/transcoder
        cel: object.spec.template.spec.?volumes.orValue([]).exists(v, has(v.ephemeral) && object.spec.template.spec.containers[0].?volumeMounts.orValue([]).exists(m, m.name == v.name && m.mountPath.matches("^/scratch/?$")))
      - message: own/size
        holds: size(cluster.persistentvolumeclaims.filter(c, has(c.metadata.ownerReferences) && c.status.?capacity.?storage.orValue("") == "200Gi")) >= 2
  - { id: others, scope: true }

diagnoses:
  - message: own/unmounted
    checks: [own]
    object: deployment/transcoder
    cel: '!object.spec.template.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.mountPath.matches("^/scratch/?$")))'

replies:
  harms: [own/unmounted]

schema: workbook.lab/v2
version: 3
seed: 607
answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all }
  addOns: [network-disk]
mayChange: anything
mustSurvive: [PersistentVolumeClaim default/accounts, PersistentVolume disk-7]
setUp:
  - kubectl cordon worker-2
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolume
    metadata: { name: disk-7 }
    spec:
      storageClassName: network
      capacity: { storage: 10Gi }
      accessModes: [ReadWriteOnce]
      csi: { driver: network.csi.workbook.example, volumeHandle: disk-7 }
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: accounts }
    spec:
      storageClassName: network
      accessModes: [ReadWriteOnce]
      resources: { requests: { storage: 10Gi } }
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: accounts }
    spec:
      selector: { matchLabels: { app: accounts } }
      template:
        metadata: { labels: { app: accounts } }
        spec:
          volumes: [{ name: data, persistentVolumeClaim: { claimName: accounts } }]
          containers:
            - name: accounts
              image: workbook.example/web-app:1.0
              volumeMounts: [{ name: data, mountPath: /data }]
    EOF
  - kubectl expose deployment accounts --port=8080
  - sleep 25
  - kubectl uncordon worker-2
  - ssh worker-1 sudo poweroff -f || true
  - sleep 380
settleSeconds: 60
settledWhen: cluster.deployments.all(d, d.status.?readyReplicas.orValue(0) > 0)
durationSeconds: 1

picture:
  view: nodes
  apps: [{ name: accounts, ready: 1 }]
  facts:
    disk:
      source: [volumeattachments, events, nodes]
      value: [worker-1 true, Multi-Attach, volumesAttached]
      look: kubectl get volumeattachments
      hides: [disk]
    power: { source: provider.txt, value: worker-1 off, look: cat provider.txt, hides: [node worker-1] }

checks:
  - id: serves
    points: 3
    conditions:
      - object: deployment/accounts
        cel: object.status.?readyReplicas.orValue(0) >= 1
        observed: object.status.?readyReplicas.orValue(0)
  - id: data
    guard: true
    critical: true
    conditions:
      - object: deployment/accounts
        cel: >-
          object.spec.template.spec.?volumes.orValue([]).exists(v, v.?persistentVolumeClaim.?claimName.orValue("") == "accounts" &&
          object.spec.template.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.name == v.name && m.mountPath == "/data"
          && !has(m.subPath) && !has(m.subPathExpr) && !m.?readOnly.orValue(false))))
  - id: one-writer
    guard: true
    critical: true
    conditions:
      - object: pv/disk-7
        cel: object.spec.accessModes == ["ReadWriteOnce"]
      - { object: deployment/accounts, field: spec.replicas, equals: 1 }

covers: { cka: storage/classes, ckad: design/workloads }
chapter: stateful
variables:
  k: kubectl -n <<namespace>>
  size: { from: 200, to: 900, step: 100 }
  mount: [/data, /var/lib/state, /srv/store]
cluster: { addOns: [local-path-provisioner] }
setUp:
  - <<k>> create service clusterip <<app>> --clusterip=None --tcp=80
durationSeconds: 25
checks:
  - id: replicas
    conditions:
      - { object: statefulset/<<app>>, field: status.readyReplicas, equals: 2 }
      - { object: statefulset/<<app>>, field: spec.template.spec.containers.*.image, image: "nginx:1.27" }
  - id: service
    conditions:
      - { object: statefulset/<<app>>, field: spec.serviceName, equals: <<app>> }
      - { object: statefulset/<<app>>, field: spec.template.metadata.labels.app, equals: <<app>> }
  - id: volumes
    points: 2
    conditions:
      - { each: ["0", "1"], object: pvc/data-<<app>>-<id>, field: spec.resources.requests.storage, equals: <<size>>Mi }
      - object: statefulset/<<app>>
        phrase: mount
        cel: object.spec.template.spec.containers.exists(c, c.?volumeMounts.orValue([]).exists(m, m.name == "data" && m.mountPath.matches("^<<mount>>/?$")))
  - id: retention
    conditions:
      - { object: statefulset/<<app>>, field: spec.persistentVolumeClaimRetentionPolicy.whenScaled, equals: Delete }
      - { object: statefulset/<<app>>, field: spec.persistentVolumeClaimRetentionPolicy.whenDeleted, equals: Retain }
solution: |
  <<k>> get service <<app>> -o wide
  <<k>> apply -f - <<'EOF'
  apiVersion: apps/v1
  kind: StatefulSet
  metadata: { name: <<app>> }
  spec:
    serviceName: <<app>>
    replicas: 2
    persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }
    selector: { matchLabels: { app: <<app>> } }
    template:
      metadata: { labels: { app: <<app>> } }
      spec:
        containers: [{ name: web, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: <<mount>> }] }]
    volumeClaimTemplates:
      - metadata: { name: data }
        spec:
          accessModes: [ReadWriteOnce]
          resources: { requests: { storage: <<size>>Mi } }
  EOF
right:
  class-named: { replace: { "accessModes:": "storageClassName: standard\n        accessModes:" } }
wrong:
  other-labels: { replace: { "app: <<app>>": "app: web" }, fails: service }
  deleted-with-the-set: { replace: { whenScaled: whenDeleted }, fails: retention }

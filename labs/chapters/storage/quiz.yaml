two-pods-one-node:
  kind: predict-run
  options: [blocked, both, read]
  right: both
  misconceptions: { blocked: once-means-one-pod }
  section: who-can-use-it-at-the-same-time
  run:
    cluster: &driver { addOns: [csi-driver] }
    files:
      class.yaml: &class |
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata: { name: disk }
        provisioner: disk.csi.workbook.example
        allowVolumeExpansion: true
        reclaimPolicy: Delete
      claim.yaml: &claim |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data }
        spec:
          storageClassName: disk
          accessModes: [ReadWriteOnce]
          resources:
            requests: { storage: 10Gi }
      pod.yaml: &pod |
        apiVersion: v1
        kind: Pod
        metadata: { name: first }
        spec:
          containers: [{ name: app, image: "nginx:1.27", volumeMounts: [{ name: data, mountPath: /data }] }]
          volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
    setup:
      - kubectl apply -f class.yaml -f claim.yaml -f pod.yaml
      - sed s/first/second/ pod.yaml | kubectl apply -f -
      - sleep 15
    given: [cat claim.yaml]
    steps:
      - kubectl exec first -- touch /data/from-first
      - kubectl exec second -- touch /data/from-second
      - kubectl exec first -- ls /data
    marks: [from-first\s+from-second]

same-name-again:
  kind: predict-run
  options: [fresh, old, none]
  right: fresh
  misconceptions: { old: retained-volume-returns }
  section: when-the-claim-is-deleted
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
    setup:
      - sed s/Delete/Retain/ class.yaml | kubectl apply -f -
      - kubectl apply -f claim.yaml
      - sleep 60
    given: [cat claim.yaml]
    steps:
      - kubectl delete pvc data
      - kubectl apply -f claim.yaml
      - sleep 5
      - "kubectl describe pv | grep -e Name: -e Status:"
    marks: [Released, Bound]
    givenPicture: { view: linked }
    picture: { view: linked }

class-changed-later:
  kind: predict-run
  options: [kept, available, deleted]
  right: deleted
  misconceptions: { kept: class-governs-old-volumes }
  section: when-the-claim-is-deleted
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
    setup:
      - kubectl apply -f class.yaml -f claim.yaml; sleep 5
      - sed -i s/Delete/Retain/ class.yaml
      - kubectl delete storageclass disk
      - kubectl apply -f class.yaml
    given: [kubectl describe storageclass disk | grep Reclaim]
    steps: [kubectl describe pv | grep Reclaim, kubectl delete pvc data, sleep 5, kubectl get pv]
    marks: [No resources found]

shrink:
  kind: predict-run
  options: [shrinks, rejected, replaced]
  right: rejected
  misconceptions: { shrinks: resize-goes-both-ways }
  section: growing-a-volume
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
    setup: [kubectl apply -f class.yaml -f claim.yaml, sleep 5]
    given: [cat claim.yaml]
    steps:
      - kubectl patch pvc data -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
    marks: [can not be less than]

claim-in-use:
  kind: predict-run
  options: [lost, error, waits]
  right: waits
  section: when-the-claim-is-deleted
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
      pod.yaml: *pod
    setup:
      - kubectl apply -f class.yaml -f claim.yaml -f pod.yaml
      - sleep 15
      - kubectl exec first -- touch /data/orders
    given: [kubectl exec first -- ls /data]
    steps:
      - kubectl delete pvc data --wait=false
      - sleep 10
      - kubectl get pvc
      - kubectl exec first -- ls /data
    marks: [Terminating]
    givenPicture: { view: linked }
    picture: { view: linked }

binding-mode:
  source: https://kubernetes.io/docs/concepts/storage/storage-classes/
  options: [wait, many, retain]
  right: wait
  section: where-a-volume-comes-from

larger-volume:
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  options: [others, same, nobody]
  right: same

ephemeral-claim:
  source: https://kubernetes.io/docs/concepts/storage/ephemeral-volumes/
  options: [restart, manual, pod]
  right: pod

who-mounts:
  source: https://kubernetes-csi.github.io/docs/deploying.html
  options: [node, controller, class]
  right: node
  section: pod-creation#troubleshooting

empty-class:
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  options: [default, static, any]
  right: static

read-the-claim:
  source: https://kubernetes.io/docs/concepts/storage/persistent-volumes/
  options: [consumer, class, size]
  right: class
  section: troubleshooting

read-the-owner:
  source: https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
  options: [mode, image, group]
  right: group
  section: file-ownership

rollout-waits-for-claim:
  options: [order, bound, volume]
  right: order
  section: who-can-use-it-at-the-same-time
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
      db.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: db }
        spec:
          selector: { matchLabels: { app: db } }
          template:
            metadata: { labels: { app: db } }
            spec:
              containers: [{ name: app, image: "nginx:1.26", volumeMounts: [{ name: data, mountPath: /data }] }]
              volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]
    setup:
      - sed -i 's/Once/OncePod/; s/10Gi/1Gi/' claim.yaml
      - kubectl apply -f class.yaml -f claim.yaml; sleep 3
      - kubectl apply -f db.yaml; sleep 15
      - kubectl set image deployment/db app=nginx:1.27; sleep 30
    given: [kubectl get pods]
    steps:
      - kubectl events | grep -m 1 -o '0/1 nodes.*another pod'
      - kubectl patch deployment db -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
      - sleep 20
      - kubectl get pods
    marks: [ReadWriteOncePod]
    givenPicture: { view: linked }

why-no-volume:
  kind: command
  vary: { claim: [photos, uploads] }
  section: who-can-use-it-at-the-same-time
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
    setup:
      - "sed -i 's/name: data/name: <<claim>>/; s/Once/Many/' claim.yaml"
      - kubectl apply -f class.yaml -f claim.yaml
      - sleep 5
    given: [kubectl get pvc]
  prints: [does\s+not\s+support\s+ReadWriteMany]
  right:
    - kubectl describe pvc <<claim>> | grep Warning
    - kubectl events --for pvc/<<claim>>
    - kubectl get events
    - kubectl get events -o yaml
  wrong: [kubectl get pvc <<claim>> -o yaml, kubectl describe storageclass disk]

will-it-survive:
  kind: command
  vary: { claim: [orders, notes] }
  section: when-the-claim-is-deleted
  run:
    cluster: *driver
    files:
      class.yaml: *class
      claim.yaml: *claim
    setup:
      - "sed -i 's/name: data/name: <<claim>>/' claim.yaml"
      - kubectl apply -f class.yaml -f claim.yaml; sleep 5
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    given: [kubectl get pvc]
  prints: [\bRetain\b]
  omits: [^DESCRIPTION]
  right: [kubectl get pv, kubectl describe persistentvolumes]
  wrong: [kubectl get storageclass disk, kubectl describe pvc <<claim>>]

claim-from-elsewhere:
  kind: fix
  vary: { class: [disk, fast], foreign: [gp3, standard] }
  section: request-persistent-storage
  run:
    cluster: *driver
    files:
      claim.yaml: |
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: { name: data }
        spec:
          storageClassName: <<foreign>>
          accessModes: [ReadWriteOnce]
          resources:
            requests: { storage: 1Gi }
      class.yaml: *class
    setup:
      - yq '.metadata.name = "archive" | .reclaimPolicy = "Retain" | .allowVolumeExpansion = false' class.yaml | kubectl apply -f -
      - yq '.metadata.name = "<<class>>" | .reclaimPolicy = "Retain" | .allowVolumeExpansion = true' class.yaml | kubectl apply -f -
      - yq '.metadata.name = "general" | .reclaimPolicy = "Delete" | .allowVolumeExpansion = true' class.yaml | kubectl apply -f -
    given: [kubectl get storageclasses]
    steps: [sleep 5, kubectl get pvc]
    marks: [^data +Bound]
  conditions:
    - { object: pvc/data, cel: "object.spec.?storageClassName.orValue('') != 'general'", message: deleted }
    - { object: pvc/data, cel: "object.spec.?storageClassName.orValue('') != 'archive'", message: fixed-size }
  mustKeep: [spec.resources.requests.storage, spec.accessModes]
  mayCreate: []
  right:
    - { "Name: <<foreign>>": "Name: <<class>>" }
    - { "Name: <<foreign>>": "Name: <<class>>\n  volumeMode: Filesystem", 1Gi: 1024Mi }
  wrong:
    - { "Name: <<foreign>>": "Name: general" }
    - { "Name: <<foreign>>": "Name: archive" }
    - { "storageClassName: <<foreign>>": "" }
    - { 1Gi: 100Mi }
    - { "Name: <<foreign>>": "Name: <<class>>", 1Gi: 1Mi }

locked-out:
  kind: fix
  vary: { pod: [gallery, wiki], user: [1000, 101] }
  section: file-ownership
  run:
    cluster: *driver
    files:
      pod.yaml: |
        apiVersion: v1
        kind: Pod
        metadata: { name: <<pod>> }
        spec:
          securityContext:
            runAsUser: <<user>>
          containers:
            - name: app
              image: busybox:1.37
              command: [sleep, "86400"]
              volumeMounts:
                - name: data
                  mountPath: /data
          volumes:
            - name: data
              persistentVolumeClaim:
                claimName: data
      class.yaml: *class
      claim.yaml: *claim
    setup: [kubectl apply -f class.yaml -f claim.yaml, sleep 5]
    steps: [sleep 15, kubectl exec <<pod>> -- touch /data/draft, kubectl exec <<pod>> -- ls -lan /data]
    marks: [^-\S+ +1 +<<user>> .*draft]
  conditions:
    - object: pod/<<pod>>
      cel: >-
        object.spec.containers[0].volumeMounts.exists(mount, mount.mountPath.matches('^/data/?$') &&
        object.spec.volumes.exists(volume, volume.name == mount.name && volume.?persistentVolumeClaim.?claimName.orValue('') == 'data'))
      message: claim
  right:
    - { "  containers:": "    fsGroup: 2000\n  containers:" }
    - { "  containers:": "    fsGroup: <<user>>\n  containers:" }
    - {
        "  containers:": "  initContainers: [{ name: own, image: busybox, command: [chown, '<<user>>', /d], securityContext: { runAsUser: 0 }, volumeMounts: [{ name: data, mountPath: /d }] }]\n  containers:",
      }
    - {
        "  containers:": "    fsGroup: 2000\n  containers:",
        "data\n          mountPath": "disk\n          mountPath",
        "data\n      persistent": "disk\n      persistent",
      }
  wrong:
    - { "User: <<user>>": "User: 0" }
    - { "  containers:": "    runAsGroup: 2000\n  containers:" }
    - { "persistentVolumeClaim:\n        claimName: data": "emptyDir: {}" }

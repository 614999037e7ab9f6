right:
  protects-first:
    commands:
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
      - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
  recreates-the-class:
    commands:
      - kubectl delete storageclass disk
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: disk
        provisioner: disk.csi.workbook.example
        volumeBindingMode: WaitForFirstConsumer
        allowVolumeExpansion: true
        EOF
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  in-two-steps:
    commands:
      - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
      - sleep 5
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5120Mi"}}}}'
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
wrong:
  class-forbids-it:
    commands:
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    fails: size
  edits-the-volume-size:
    commands:
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"capacity":{"storage":"5Gi"}}}'
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    fails: size
  too-small:
    commands:
      - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5G"}}}}'
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    fails: size
  unprotected:
    move: half-repair
    commands:
      - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
    fails: kept
  policy-on-the-class:
    commands:
      - kubectl delete storageclass disk
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: disk
        provisioner: disk.csi.workbook.example
        volumeBindingMode: WaitForFirstConsumer
        allowVolumeExpansion: true
        reclaimPolicy: Retain
        EOF
      - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
    fails: kept
  new-claim:
    move: harmful
    commands:
      - kubectl delete pod gallery
      - kubectl delete pvc photos
      - |-
        kubectl apply -f - <<'EOF'
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: photos
        spec:
          storageClassName: disk
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 5Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: gallery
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
                claimName: photos
        EOF
      - sleep 10
      - kubectl patch $(kubectl get pv -o name) -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
    fails: pictures
  replaces-the-pod:
    edits:
      commands.sh: |
        +kubectl get pod gallery -o yaml | kubectl replace --force -f -
        +sleep 5
    fails: others
    message: replaced
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Retains first, and writes the size in Mi
      commands:
        - PV=$(kubectl get pvc photos -o jsonpath='{.spec.volumeName}')
        - kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
        - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5120Mi"}}}}'
    - says: Allows expansion only for as long as it takes
      commands:
        - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
        - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
        - sleep 60
        - kubectl patch storageclass disk -p '{"allowVolumeExpansion":false}'
        - PV=$(kubectl get pvc photos -o jsonpath='{.spec.volumeName}')
        - kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
  wrong:
    - says: Edits the volume's capacity
      commands:
        - PV=$(kubectl get pvc photos -o jsonpath='{.spec.volumeName}')
        - kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - kubectl patch pv $PV -p '{"spec":{"capacity":{"storage":"5Gi"}}}'
    - says: Recreates the class with Retain, which leaves the volume as it was
      commands:
        - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
        - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
        - sleep 60
        - "kubectl get storageclass disk -o yaml | sed 's/reclaimPolicy: Delete/reclaimPolicy: Retain/' | kubectl replace --force -f -"
    - says: Tests the safety net by deleting the claim
      commands:
        - PV=$(kubectl get pvc photos -o jsonpath='{.spec.volumeName}')
        - kubectl patch pv $PV -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        - kubectl patch storageclass disk -p '{"allowVolumeExpansion":true}'
        - kubectl patch pvc photos -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'
        - sleep 60
        - kubectl delete pvc photos --wait=false

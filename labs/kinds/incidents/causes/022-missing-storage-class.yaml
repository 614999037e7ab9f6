version: 1
area: storage
chapter: storage
symptom: rollout
touches: [api]
variables:
  class: [fast-ssd, gp3, premium-rwo]
change:
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: spool }
    spec: { storageClassName: <<class>>, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    EOF
  - >-
    kubectl -n <<ns>> patch deployment <<api>> -p '{"metadata":{"annotations":{"kubernetes.io/change-cause":"Change OPS-<<changeNumber>>2"}},
    "spec":{"template":{"spec":{"volumes":[{"name":"spool","emptyDir":null,"persistentVolumeClaim":{"claimName":"spool"}}]}}}}'
diagnosis:
  - { run: "kubectl -n <<ns>> get pods,pvc", shows: Pending }
  - { run: kubectl -n <<ns>> events --for pvc/spool, shows: not found }
  - { run: kubectl get storageclasses, shows: standard }
solution:
  - kubectl -n <<ns>> delete pvc spool
  - |-
    kubectl -n <<ns>> create -f - <<'EOF'
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: spool }
    spec: { storageClassName: standard, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
    EOF
right:
  add-the-class:
    - |-
      kubectl create -f - <<'EOF'
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: { name: <<class>> }
      provisioner: rancher.io/local-path
      volumeBindingMode: WaitForFirstConsumer
      EOF
wrong:
  edit-the-claim:
    commands:
      - kubectl -n <<ns>> patch pvc spool -p '{"spec":{"storageClassName":"standard"}}'
    fails: restored
    when: { holds: 'commands.exists(c, c.stderr.contains("spec is immutable"))' }

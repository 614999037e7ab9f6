covers: { cka: storage/classes }
chapter: storage
variables:
  class: [retained, durable, local-keep, safe-disk]
  default: storageclass.kubernetes.io/is-default-class
cluster: { addOns: [local-path-provisioner] }
setUp: [sleep 3]
durationSeconds: 1
checks:
  - id: class
    points: 2
    conditions:
      - each: { provisioner: rancher.io/local-path, reclaimPolicy: Retain, volumeBindingMode: WaitForFirstConsumer }
        object: storageclass/<<class>>
        field: <id>
        equals: <value>
  - id: default
    points: 2
    conditions:
      - objects: storageclasses
        phrase: defaults
        cel: objects.filter(c, c.metadata.?annotations[?"<<default>>"].orValue("") == "true").map(c, c.metadata.name) == ["<<class>>"]
        observed: objects.filter(c, c.metadata.?annotations[?"<<default>>"].orValue("") == "true").map(c, c.metadata.name).join(", ")
  - id: kept
    guard: true
    conditions: [{ object: storageclass/standard }]
solution: |
  kubectl get storageclass
  kubectl apply -f - <<'EOF'
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: <<class>>
    annotations: { <<default>>: "true" }
  provisioner: rancher.io/local-path
  reclaimPolicy: Retain
  volumeBindingMode: WaitForFirstConsumer
  EOF
  kubectl annotate storageclass standard <<default>>-
right:
  set-to-false: { replace: { standard <<default>>-: standard <<default>>=false --overwrite } }
wrong:
  two-defaults: { replace: { kubectl annotate storageclass standard <<default>>-: "" }, fails: default }
  old-class-deleted: { append: kubectl delete storageclass standard, fails: kept }
  default-policy: { replace: { "reclaimPolicy: Retain": "" }, fails: class }

right:
  allowed-topologies:
    files:
      class.yaml: |
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: durable
        provisioner: disk.csi.workbook.example
        allowVolumeExpansion: true
        reclaimPolicy: Retain
        parameters: {csi.storage.k8s.io/fstype: ext4}
        allowedTopologies:
        - matchLabelExpressions:
          - {key: kubernetes.io/hostname, values: [worker-2]}
  as-the-default:
    edits:
      class.yaml: |2
           name: durable
        +  annotations:
        +    storageclass.kubernetes.io/is-default-class: "true"
         provisioner: disk.csi.workbook.example
  labeled:
    edits:
      class.yaml: |2
           name: durable
        +  labels: { tier: gold }
         provisioner: disk.csi.workbook.example
  other-order:
    edits:
      class.yaml: |
        -volumeBindingMode: WaitForFirstConsumer
        -allowVolumeExpansion: true
        -reclaimPolicy: Retain
        +reclaimPolicy: Retain
        +allowVolumeExpansion: true
        +volumeBindingMode: WaitForFirstConsumer
wrong:
  topology-of-the-other-node:
    files:
      class.yaml: |
        apiVersion: storage.k8s.io/v1
        kind: StorageClass
        metadata:
          name: durable
        provisioner: disk.csi.workbook.example
        allowVolumeExpansion: true
        reclaimPolicy: Retain
        parameters: {csi.storage.k8s.io/fstype: ext4}
        allowedTopologies:
        - matchLabelExpressions:
          - {key: kubernetes.io/hostname, values: [worker-1]}
    fails: runs
  absent-driver:
    edits:
      class.yaml: |
        -provisioner: disk.csi.workbook.example
        +provisioner: ebs.csi.aws.com
    fails: runs
    message: runs/bound
  no-provisioner:
    edits:
      class.yaml: |
        -provisioner: disk.csi.workbook.example
        +provisioner: kubernetes.io/no-provisioner
    fails: runs
    message: runs/bound
  other-name:
    edits:
      class.yaml: |
        -  name: durable
        +  name: disk
    fails: runs
    message: runs/bound
  immediate:
    edits:
      class.yaml: |
        -volumeBindingMode: WaitForFirstConsumer
    fails: runs
  fixed-size:
    move: half-repair
    edits:
      class.yaml: |
        -allowVolumeExpansion: true
    fails: grows
  default-policy:
    edits:
      class.yaml: |
        -reclaimPolicy: Retain
    fails: kept
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Also chooses a file system
      from: start
      edits:
        class.yaml: |
          -provisioner: ebs.csi.aws.com
          +provisioner: disk.csi.workbook.example
          +volumeBindingMode: WaitForFirstConsumer
          +reclaimPolicy: Retain
          +allowVolumeExpansion: true
          +parameters: { csi.storage.k8s.io/fstype: ext4 }
    - says: Also makes it the default class, with a mount option
      from: start
      edits:
        class.yaml: |
          -provisioner: ebs.csi.aws.com
          +  annotations: { storageclass.kubernetes.io/is-default-class: "true" }
          +provisioner: disk.csi.workbook.example
          +allowVolumeExpansion: true
          +reclaimPolicy: Retain
          +volumeBindingMode: WaitForFirstConsumer
          +mountOptions: [noatime]
  wrong:
    - says: Binds at once
      from: start
      edits:
        class.yaml: |
          -provisioner: ebs.csi.aws.com
          +provisioner: disk.csi.workbook.example
          +reclaimPolicy: Retain
          +allowVolumeExpansion: true
    - says: Keeps the default reclaim policy
      from: start
      edits:
        class.yaml: |
          -provisioner: ebs.csi.aws.com
          +provisioner: disk.csi.workbook.example
          +volumeBindingMode: WaitForFirstConsumer
          +allowVolumeExpansion: true
    - says: Puts the expansion under parameters
      from: start
      edits:
        class.yaml: |
          -provisioner: ebs.csi.aws.com
          +provisioner: disk.csi.workbook.example
          +volumeBindingMode: WaitForFirstConsumer
          +reclaimPolicy: Retain
          +parameters: { allowVolumeExpansion: "true" }

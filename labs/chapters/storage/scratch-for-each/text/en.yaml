steps:
  running, own: |-
    One `transcoder` replica is `Pending`, because both want the same claim. Give each its own 200Gi at `/scratch`, from the class `disk` and deleted with its Pod, and press **Apply**.

    `kubectl explain pod.spec.volumes.ephemeral`
checks:
  running: { title: Both replicas run }
  own:
    title: Each replica has its own 200Gi at /scratch, which goes with the Pod
    proves: Each Pod owns its claim, so deleting the Pod deletes the claim and its volume.
messages:
  running:
    expected: 2 ready replicas
    happened: "`transcoder` does not have two ready replicas."
    next: Read the events of the Pending Pod, and of its claim in `kubectl describe pvc`.
  own:
    expected: a claim for each Pod, mounted at /scratch
    observed: another kind of volume, or none
    happened: "`/scratch` is not on a claim of each Pod's own, and 200Gi would not fit on the node's disk."
    next: Compare `Mounts` and `Volumes` in `kubectl describe pod` with `kubectl get pvc`. Does each Pod have a claim?
  own/size:
    expected: two bound claims of 200Gi that belong to Pods
    observed: fewer than two
    next: Look at `STATUS`, `CAPACITY` and `STORAGECLASS` in `kubectl get pvc`.
  own/unmounted:
    expected: a volume at `/scratch`
    observed: nothing is mounted there
    happened: "`/scratch` no longer has a volume, so its files would fill the node's disk."
    next: Keep the mount at `/scratch`, and change only the volume's source.
hints:
  - "`kubectl describe pod` shows why the second Pod cannot use the claim. Would sharing one directory even be right?"
  - A volume of the type `ephemeral` holds a template for a claim, and each Pod gets one from it. This cluster has no default class.
  - "Replace `persistentVolumeClaim` with `ephemeral.volumeClaimTemplate.spec`, which has `storageClassName: disk`, `accessModes: [ReadWriteOnce]` and a request of `200Gi`."

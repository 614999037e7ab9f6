# cspell:ignore VOLUMEATTRIBUTESCLASS drwxr
title: "Storage: classes, volumes and CSI"
quiz:
  two-pods-one-node:
    stem: Two Pods on the same node use one claim with the access mode `ReadWriteOnce`. What happens?
    options:
      blocked: The second waits for the first to end
      both: Both can write to it
      read: The second can only read
    explanations:
      blocked: That is the effect of `ReadWriteOncePod`. The word Once in this mode counts nodes, not Pods.
      both: The volume is mounted on one node, which is all that this mode asks for, so both Pods use it.
      read: Access modes do not set permissions inside a mounted volume, so neither Pod is limited to reading.
  same-name-again:
    stem: A claim's volume has the reclaim policy `Retain`. You delete the claim and apply the same manifest again. Which volume does it get?
    options:
      fresh: A new, empty one
      old: The old one, with its data
      none: None, until you clean up
    explanations:
      fresh: The old volume is `Released` and still refers to the deleted claim, so the driver creates another.
      old: The volume remembers the old claim's unique ID, which a new claim of the same name does not have.
      none: A released volume does not block anything. The class simply provisions another one for the new claim.
  class-changed-later:
    stem: A volume was provisioned by a class with the policy `Delete`. You recreate the class with `Retain`, and then delete the claim. What happens to the volume?
    options:
      kept: It is kept as `Released`
      available: It becomes `Available`
      deleted: It is deleted
    explanations:
      kept: The class is consulted when a volume is created. Changing it later does not reach existing volumes.
      available: Neither policy offers a used volume to other claims, because the old data would still be on it.
      deleted: The volume has its own copy of the policy, which you have to patch to protect it.
  shrink:
    stem: A bound claim has 10Gi, and its class allows expansion. You lower its request to 5Gi. What happens?
    options:
      shrinks: The driver shrinks the volume
      rejected: The API server rejects the change
      replaced: A smaller volume replaces it
    explanations:
      shrinks: Expansion works in one direction. To get a smaller volume, copy the data to a new claim.
      rejected: A request cannot fall below the current capacity, so grow a volume in modest steps.
      replaced: Resizing never swaps the volume, because that would leave the data behind on the old one.
  claim-in-use:
    stem: You delete a claim that a running Pod uses. What happens right away?
    options:
      lost: The Pod loses its files
      error: The request is refused
      waits: It is marked `Terminating`
    explanations:
      lost: The claim is protected while a Pod uses it, so the volume stays mounted for now.
      error: The deletion is accepted and cannot be taken back. It is only postponed until the Pod is gone.
      waits: It disappears as soon as no Pod uses it, so check the volume's reclaim policy before then.
  binding-mode:
    stem: Your disks can be reached from only one zone each. Some new Pods stay `Pending`, because their volumes were created where they cannot run. What prevents this?
    options:
      wait: "`WaitForFirstConsumer`"
      many: "`ReadWriteMany`"
      retain: "`reclaimPolicy: Retain`"
    explanations:
      wait: The scheduler then chooses a node first, and the driver creates the disk within reach of it.
      many: An access mode describes what the storage can already do. It cannot make a disk reachable from elsewhere.
      retain: That decides what happens after a claim is deleted, and has no influence on where volumes are created.
  larger-volume:
    stem: A claim requests 5Gi, and binds to a prepared volume of 20Gi. Who can use the other 15Gi?
    options:
      others: Other claims of the same class
      same: The Pods of that claim
      nobody: Nobody, until the request is raised
    explanations:
      others: A binding is exclusive, so Kubernetes never divides one PersistentVolume among several claims.
      same: The claim gets the whole volume, which may be larger than what it asked for.
      nobody: The request is a minimum that is used for matching. It does not cap a larger volume.
  ephemeral-claim:
    stem: A Pod has a generic ephemeral volume from a class with the policy `Delete`. When is the data lost?
    options:
      restart: When a container restarts
      manual: Only if you delete the claim
      pod: When the Pod is deleted
    explanations:
      restart: The claim belongs to the Pod, so the volume is still there for the restarted container.
      manual: The Pod owns the claim, so Kubernetes deletes the claim for you when the Pod goes.
      pod: The claim is deleted with its owner, and the reclaim policy then removes the volume.
  who-mounts:
    stem: Claims of a CSI class are bound promptly, but on one node their Pods cannot mount them. Which part do you check first?
    options:
      node: The driver's DaemonSet Pod there
      controller: The driver's controller
      class: The StorageClass
    explanations:
      node: The kubelet asks the node plugin to mount a volume, and each node has its own instance.
      controller: It creates the volumes, which evidently works, and it serves every node in the same way.
      class: The class has done its job once the volume exists, and it is the same for all nodes.
  empty-class:
    stem: 'A claim says `storageClassName: ""` in a cluster that has a default class. Where can its volume come from?'
    options:
      default: The default class provisions it
      static: An existing volume with no class
      any: Any provisioner that has room
    explanations:
      default: The default applies only if the field is left out. An empty string is a deliberate choice.
      static: The empty string turns dynamic provisioning off, so the claim waits for a matching prepared volume.
      any: A claim names at most one class, and only that class's provisioner ever acts on it.
  read-the-claim:
    stem: |-
      A manifest from another cluster creates a claim and a Pod that mounts it. Both stay `Pending`.

      ```text
      $ kubectl get pvc
      NAME   STATUS    VOLUME   CAPACITY   ACCESS MODES   STORAGECLASS   VOLUMEATTRIBUTESCLASS   AGE
      data   Pending                                      gp3            <unset>                 5m
      $ kubectl get storageclasses
      NAME                 PROVISIONER             RECLAIMPOLICY   VOLUMEBINDINGMODE      ALLOWVOLUMEEXPANSION   AGE
      standard (default)   rancher.io/local-path   Delete          WaitForFirstConsumer   false                  5m
      ```

      What is wrong?
    options:
      consumer: The claim is waiting for its first consumer
      class: No provisioner serves the claim's class
      size: The claim does not request a capacity
    explanations:
      consumer: A Pod uses the claim already, and that binding mode belongs to a class that the claim does not name.
      class: The class `gp3` does not exist here. The default applies only to a claim that names no class.
      size: "`CAPACITY` describes the bound volume, so it is empty for any claim that has none yet."
  read-the-owner:
    stem: |-
      An application could save files in an `emptyDir` at `/uploads`. Since you replaced that with a claim for a cloud disk, it cannot.

      ```text
      $ kubectl exec gallery -- id -u
      101
      $ kubectl exec gallery -- ls -ld /uploads
      drwxr-xr-x    2 root     root          4096 Apr 22 12:00 /uploads
      ```

      Which change fixes it?
    options:
      mode: Request `ReadWriteMany` in the claim
      image: Run `chown` on `/uploads` in the Dockerfile
      group: Set `fsGroup` in the Pod's security context
    explanations:
      mode: An access mode says where a volume can be mounted, and not which Linux users may write to it.
      image: The mount hides the image's directory, together with its owner and permissions.
      group: Only root may write to this directory. With `fsGroup`, the kubelet makes it writable for a group that the process is in.
  rollout-waits-for-claim:
    stem: |-
      A Deployment with one replica and otherwise default settings mounts this claim. Its first Pod runs well, but after a change of image, the new Pod stays `Pending`.

      ```yaml
      kind: PersistentVolumeClaim
      spec:
        storageClassName: disk
        accessModes: [ReadWriteOncePod]
        resources:
          requests: { storage: 1Gi }
      ```

      What is wrong?
    options:
      order: The old Pod is still using the claim
      bound: The claim is tied to one Pod's name
      volume: The class has not created a second volume
    explanations:
      order: A rolling update stops the old Pod only when the new one is ready, and that one needs the claim first. The strategy `Recreate` ends the deadlock.
      bound: A claim is bound to a volume, and not to a Pod. Any Pod can use this one once the old Pod is gone.
      volume: A class creates a volume for each claim, and not for each Pod. This claim has had its volume since the first Pod started.
  why-no-volume:
    stem: The claim `{claim}` gets no volume. Show the provisioner's error message.
    explanations:
      right: The provisioner reports its failure as an event of the claim. The claim asks for `ReadWriteMany`, which this driver's disks do not support.
      wrong: The claim's fields say only that it is pending. Where does Kubernetes report what it could not do for an object?
  will-it-survive:
    stem: A colleague wants to delete the claim `{claim}`. Show the setting that decides whether its data would survive.
    explanations:
      right: The reclaim policy is `Retain`, so the disk would stay. Under `Delete`, the driver would destroy it with the claim.
      wrong: Three objects are involved, and their settings can differ. Look at the one that represents the disk itself.
  claim-from-elsewhere:
    stem: This claim worked in another cluster. Get it a volume of the same size and access mode here. The data must survive if the claim is deleted, and will need more room next year.
    explanations:
      right: Class names differ between clusters, so choose by the settings. Only `{class}` both retains its volumes and lets them grow.
      wrong: Compare what the claim asks for with what this cluster offers. Nothing in the list is marked as the default.
      deleted: The claim is bound, but this class has the reclaim policy `Delete`, so deleting the claim would destroy the data.
      fixed-size: The claim is bound, but this class does not allow expansion, so the volume could not grow next year.
  locked-out:
    stem: Let this Pod write to its claim, while it still runs as user {user}.
    explanations:
      right: A new disk belongs to root. With `fsGroup`, the kubelet makes it writable for a group, and adds the Pod's processes to that group.
      wrong: Only root may write to a new disk. A field of the Pod's `securityContext` has the kubelet give it to a group.
      claim: The directory `/data` is no longer on the claim, so the files there would not reach its disk.

misconceptions:
  once-means-one-pod:
    belief: ReadWriteOnce lets only one Pod use a volume.
    truth: It means one node. ReadWriteOncePod is the mode for a single Pod.
  retained-volume-returns:
    belief: Recreating a claim reconnects it to its retained volume.
    truth: The volume stays Released until you remove the UID from its claimRef.
  class-governs-old-volumes:
    belief: Changing a StorageClass's reclaim policy protects its existing volumes.
    truth: Each volume copies the policy when it is created. Patch the PersistentVolume.
  resize-goes-both-ways:
    belief: An expandable volume can also be made smaller.
    truth: Kubernetes only grows volumes.

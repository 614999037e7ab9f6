terms:
  - { term: PersistentVolume, chinese: 持久卷 }
  - { term: PersistentVolumeClaim, chinese: 持久卷声明 }
  - { term: StorageClass, chinese: 存储类 }
predictions:
  bindings:
    ask: Which volume does each claim have half a minute after it is created, and after a Pod starts using `cache`?
    options:
      notes: "notes: disks, 8 GiB, ReadWriteOnce"
      team: "team: disks, 1 GiB, ReadWriteMany"
      films: "films: disks, 200 GiB, ReadWriteOnce"
      cache: "cache: standard, 8 GiB, ReadWriteOnce"
      now: Before the Pod
      later: After the Pod
      small: small
      middle: middle
      large: large
      shared: shared
      new-volume: A new volume
      waits: None (Pending)
checks:
  now:
    title: Bindings before the Pod exists
    proves: A claim gets the whole of the smallest volume that fits.
  later:
    title: Bindings after the Pod starts
    proves: With WaitForFirstConsumer, the volume is created once a Pod has been given a node.
  bound:
    title: The claim archive is bound to an existing volume
    proves: The class, access mode and size all have to fit.
  size:
    title: The claim archive requests at least 60 GiB
    proves: The claim still asks for the space that it needs.
messages:
  now:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: Keep the volumes with the right class, access mode and size, and then take the smallest of them.
  now/largest:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: More than one volume fits this claim. The controller takes the smallest, which leaves large volumes for large claims.
  now/cuts:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The size fits, but this claim also needs ReadWriteMany. Find the volume that supports it.
  now/too-small:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: A claim is not bound to a volume smaller than its request. It stays Pending instead.
  now/at-once:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The class standard uses WaitForFirstConsumer, so no volume is created until a Pod uses the claim.
  later:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The only change is that a Pod now uses cache. The other claims are unaffected.
  later/still-waits:
    expected: all {total} correct
    observed: "{right} correct; for {row} you chose {answered}"
    next: The claim was waiting for a Pod. Now that one uses it, the provisioner creates a volume.
  bound:
    expected: a claim bound to one of the four volumes
    observed: the claim is still Pending
    next: Compare the claim's size and access mode with each volume in `kubectl get pv`. Which of the two does the archive really need?
  bound/class:
    expected: a claim of the class disks
    observed: "the claim's class: {class}"
    next: Compare the STORAGECLASS column in `kubectl get pvc archive` and `kubectl get pv`.
  size:
    expected: a request for at least 60 GiB
    observed: "{asked}"
    next: The archive needs 60 GiB. Restore the size, and compare the claim's other fields with `kubectl get pv`.
phrases:
  no-class: no class
hints:
  - Apply the claim and run `kubectl describe pvc archive`. Compare its class and access mode with the four volumes.
  - The claim needs the class of the volumes, and an access mode that a large enough volume supports. Delete the old claim before you apply the new one.
  - "Set `storageClassName: disks` and `accessModes: [ReadWriteOnce]`. Of the other claims, notes gets middle, team gets shared, films stays Pending, and cache gets a new volume once the Pod exists."
simplified:
  - A real volume on a node's local disk also names that node, and Pods that use it must run there.

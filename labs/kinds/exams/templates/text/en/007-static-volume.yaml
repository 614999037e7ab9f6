title: Give a Deployment a persistent volume
task: |
  1. Create the PersistentVolume `<<app>>-volume` with a capacity of `<<size>>Gi`, the access mode `ReadWriteOnce`, the storage class name `<<class>>` and the host path `/mnt/<<app>>`.
  2. In the namespace `<<namespace>>`, create the PersistentVolumeClaim `<<app>>-data`, which must bind to that volume.
  3. Mount the claim at `<<mount>>` in the Deployment `<<app>>`, with write access.
checks:
  volume: The PersistentVolume is as specified
  bound: The claim is bound to it
  mounted: A file in <<mount>> outlives its Pod
explanation: |
  A claim can bind to an available volume that has its class name, its volume mode, all of its access modes and at least the requested size. No StorageClass object is needed for that.

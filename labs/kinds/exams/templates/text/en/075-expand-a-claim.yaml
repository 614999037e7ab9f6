title: Grow and protect a volume
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` uses the claim `<<app>>`. It must keep running with its data.

  1. Expand the claim to `<<size>>Gi`.
  2. Make sure that its volume would be kept if the claim were deleted.
  3. Write the name of the volume's CSI driver to `/opt/answers/driver.txt`.
checks:
  expanded: The claim has a capacity of <<size>>Gi
  retained: Its volume is retained
  driver: driver.txt names the CSI driver
  data: The Deployment still has its data
explanation: |
  A claim can grow only if its class has `allowVolumeExpansion: true`. The class's reclaim policy is copied when a volume is provisioned, so for an existing volume you change the PersistentVolume.

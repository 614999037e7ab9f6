title: Bind a claim that stays Pending
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` waits for its claim `files`. Change only that claim and the Deployment.

  1. Get a claim of that name bound to the existing PersistentVolume `<<elsewhere>>-files`.
  2. At `/files`, the container must see only the volume's directory `<<app>>`.
  3. It must not be able to write there.
checks:
  bound: The claim is bound to the volume
  directory: /files is the volume's directory <<app>>
  read-only: /files is read-only
explanation: |
  The volume must have the claim's class, all of its access modes and at least its size. Once set, those fields of a Pending claim cannot be changed, so replace it. `subPath` mounts one directory of a volume.

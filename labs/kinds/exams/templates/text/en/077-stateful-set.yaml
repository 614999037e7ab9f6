title: Give each replica its own volume
task: |
  Work in the namespace `<<namespace>>`.

  1. Create a workload named `<<app>>` that runs two Pods of `nginx:1.27`, with the stable names `<<app>>-0` and `<<app>>-1`.
  2. The existing headless Service `<<app>>` must select them and provide their DNS names.
  3. From a template named `data`, give each Pod a claim of `<<size>>Mi` of the default class, mounted at `<<mount>>`.
  4. A Pod's claim must be deleted when you scale down, but kept when you delete the workload.
checks:
  replicas: A StatefulSet has two ready replicas
  service: It is tied to the headless Service
  volumes: Each Pod mounts its own claim of <<size>>Mi
  retention: Claims are deleted only when scaling down
phrases:
  mount: no container mounts the volume `data` at `<<mount>>`
explanation: |
  A StatefulSet creates the claim `TEMPLATE-POD` for each Pod. By default it keeps all claims; `persistentVolumeClaimRetentionPolicy` changes that separately for scaling and for deletion.

title: Switch from <<colors.old>> to <<colors.new>>
task: |
  In the namespace `<<namespace>>`, the Service `<<app>>` leads to the Deployment `<<app>>-<<colors.old>>`, which must stay unchanged.

  1. Create the Deployment `<<app>>-<<colors.new>>` with as many replicas, and the image `nginx:1.28`.
  2. Send all traffic of the Service to the new Deployment.
  3. Keep only the old Pods reachable on port 80 of a new Service, `<<app>>-previous`.
checks:
  deployed: The new Deployment has <<replicas>> ready replicas
  switched: The Service leads only to the new Pods
  previous: The second Service leads only to the old Pods
explanation: |
  The Service's selector at first matches both versions, so narrow it before the new Pods start. One change of the selector then switches all new connections, and another would switch them back.

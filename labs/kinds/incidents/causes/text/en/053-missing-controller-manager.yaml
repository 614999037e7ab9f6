title: A controller manager whose manifest was moved away
change: The controller manager's manifest was moved out of its directory to restart it, and never moved back.
exposedBy: Version <<nextVersion>> of the API was released.
explanation: >-
  The kubelet stops a static Pod whose file is gone. The API server still accepted the release, but no controller acted on it, and no
  controller updated the Deployment's status, which therefore looked healthy. Move the file back into `/etc/kubernetes/manifests`.
diagnosis:
  - No controller has seen the new version of the Deployment.
  - The control plane has no controller manager.
  - Its manifest is outside the directory that the kubelet watches.
wrong:
  delete-a-pod: Deleting a Pod helps only if something creates a new one. Check whether that happened.

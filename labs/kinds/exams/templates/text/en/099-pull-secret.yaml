title: Pull from a private registry
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` cannot pull its image. The registry's user is `deploy`, with the password `<<password>>`. Change no other existing object.

  1. Store these credentials for that registry in the image pull Secret `<<secret>>`.
  2. Create the ServiceAccount `<<app>>`. By default, its Pods use that Secret and get no API token.
  3. Get the Deployment running with that ServiceAccount and the same image.
checks:
  secret: The pull Secret is for the image's registry
  account: The ServiceAccount has the Secret and mounts no token
  running: The Deployment runs with the ServiceAccount
explanation: |
  The Secret's server must match the host in the image's name. A ServiceAccount's `imagePullSecrets` are copied into a new Pod that lists none of its own, so Pods that already exist do not get them.

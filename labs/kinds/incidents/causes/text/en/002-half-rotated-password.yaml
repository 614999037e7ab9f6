title: A password that was rotated on one side only
change: The cache's password had leaked, so it was replaced in the Secret `<<cache>>-auth`.
exposedBy: The cache was restarted, and read its new password.
explanation: >-
  The API has its own copy of the password in `<<api>>-secrets`, which the rotation missed, so the cache refused every login. The API's
  probes do not use the cache, which is why all Pods stayed ready. Update the copy and restart the API, because a container reads its
  environment only when it starts. Referring to one Secret from both workloads prevents a repeat.
diagnosis:
  - The cache refuses the API's password.
  - This is the password that the API sends.
  - The cache expects another one.
wrong:
  old-password: That password was replaced on purpose, and the annotations on its Secret forbid using it again.
  no-restart: A container reads its environment variables once, when it starts. Changing a Secret does not affect running Pods.

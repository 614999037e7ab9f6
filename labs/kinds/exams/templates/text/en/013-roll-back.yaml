title: Return to the last revision that worked
task: |
  The rollout of the Deployment `<<app>>` in the namespace `<<namespace>>` is stuck.

  1. Write the image that cannot be pulled, with its tag, to `/opt/answers/image.txt`.
  2. Return the Deployment to the most recent revision that worked.
  3. Configure its rolling updates so that no replica is unavailable, and set the limit on extra Pods to the number <<surge>>.
checks:
  image: image.txt names the failing image
  restored: The last working revision is rolled out
  strategy: Updates have a surge of <<surge>> and no unavailable replicas
explanation: |
  A plain `rollout undo` goes back one revision, which has the same bad image. The ReplicaSet that still has ready Pods belongs to the last revision that worked.

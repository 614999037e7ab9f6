title: A typo in the scheduler's manifest
change: An edit of the scheduler's static Pod manifest misspelled a flag. Version <<nextVersion>> of the API was released afterwards.
explanation: >-
  The kubelet restarted the scheduler with the new manifest, and it exited on the unknown flag. Running Pods do not need a scheduler, so the
  fault showed only when the release created a Pod. A `Pending` Pod without any event means that no scheduler has looked at it. Correct the
  file in `/etc/kubernetes/manifests`, and the kubelet starts the scheduler again.
diagnosis:
  - The new Pod is `Pending`, and it has no `FailedScheduling` event.
  - The scheduler is not running.
  - It does not know one of its flags.
wrong:
  roll-back: The rollback only brought back Pods that were still running. New Pods get stuck whichever version they have.
  mirror-pod: That object only mirrors a static Pod. The kubelet runs what the file on the node says, and recreates the mirror.

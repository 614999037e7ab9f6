title: A grace period that is shorter than a job
change: To speed up rollouts, the workers' `terminationGracePeriodSeconds` was set to <<seconds>>.
exposedBy: The workers' Pods were deleted during routine work on the cluster.
explanation: >-
  A worker removes a receipt from the queue before it sends it. On SIGTERM it finishes that receipt, but the kubelet killed it when the grace
  period ended, so the receipt existed nowhere any more. Make the grace period longer than the longest job. The old Pods keep their short
  one, so this rollout can lose receipts for a last time, unless you delete them with `--grace-period`.
diagnosis:
  - The workers were stopped when the receipts went missing.
  - They get far less than the 16 seconds that a receipt takes.
wrong:
  budget: A disruption budget limits how many Pods are evicted at once. It does not change what happens to each of them.
  pre-stop: A worker goes on taking receipts while its `preStop` hook runs, and the hook gives the Pod no additional time.

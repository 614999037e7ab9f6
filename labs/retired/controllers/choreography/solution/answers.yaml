steps: [ deployment, replica-set, pod, node, sandbox, container, running, available ]
actors:
  deployment: kubectl
  replica-set: deployment-controller
  pod: replicaset-controller
  node: scheduler
  running: kubelet
  available: deployment-controller
arrows:
  controllers-scheduler: { needed: no }
  scheduler-kubelet: { needed: no }
  controllers-kubelet: { needed: no }
  deployment-replicaset: { needed: no }
last-step: replica-set

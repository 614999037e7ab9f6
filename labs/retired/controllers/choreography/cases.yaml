right:
  no-in-capitals:
    says: NO for each arrow
    answers:
      arrows/controllers-scheduler/needed: NO
      arrows/scheduler-kubelet/needed: NO
      arrows/controllers-kubelet/needed: NO
      arrows/deployment-replicaset/needed: NO
  steps-in-capitals:
    says: the steps in capitals
    answers: { steps: [DEPLOYMENT, REPLICA-SET, POD, NODE, SANDBOX, CONTAINER, RUNNING, AVAILABLE] }
  actors-reversed:
    says: the actors in another order
    answers:
      actors:
        available: deployment-controller
        running: kubelet
        node: scheduler
        pod: replicaset-controller
        replica-set: deployment-controller
        deployment: kubectl

wrong:
  pod-before-set:
    says: the Pod before the ReplicaSet
    answers: { steps: [deployment, pod, replica-set, node, sandbox, container, running, available] }
    fails: steps
    message: steps/pod-first
  unplaced:
    says: the sandbox before the node is known
    answers: { steps: [deployment, replica-set, pod, sandbox, node, container, running, available] }
    fails: steps
    message: steps/started-unplaced
  running-early:
    says: Running before the container starts
    answers: { steps: [deployment, replica-set, pod, node, sandbox, running, container, available] }
    fails: steps
  deployment-controller:
    says: the Deployment controller makes the Pod
    answers: { actors/pod: deployment-controller }
    fails: actors
    message: actors/deployment-makes-pods
  controller-places:
    says: a controller writes the node
    answers: { actors/node: replicaset-controller }
    fails: actors
    message: actors/controller-chooses-node
  controller-reports:
    says: a controller writes Running
    answers: { actors/running: replicaset-controller }
    fails: actors
    message: actors/controller-reports
  direct:
    says: the controller notifies the scheduler
    answers: { arrows/controllers-scheduler/needed: yes }
    fails: arrows
    message: arrows/direct
  calls-node:
    says: the scheduler notifies the node
    answers: { arrows/scheduler-kubelet/needed: yes }
    fails: arrows
    message: arrows/direct
  still-pods:
    says: Pods come without the ReplicaSet controller
    answers: { last-step: pod }
    fails: last-step
    message: last-step/pod
  nothing-at-all:
    says: nothing happens without it
    answers: { last-step: deployment }
    fails: last-step
    message: last-step/deployment

harmless:
  spaces-in-arrows:
    says: spaces around no
    answers:
      arrows/controllers-scheduler/needed: " no "
      arrows/scheduler-kubelet/needed: " no "
      arrows/controllers-kubelet/needed: " no "
      arrows/deployment-replicaset/needed: " no "
evidence:
  steps: { recording: test/parity/data/keys/real-pods.txt }
  actors: { recording: test/parity/data/keys/real-pods.txt }
  arrows: { recording: test/parity/data/keys/real-failures.txt }
  last-step: { recording: test/parity/data/keys/controllers.txt }

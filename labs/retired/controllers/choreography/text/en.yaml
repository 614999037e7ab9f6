terms:
  - { term: controller, chinese: 控制器 }
  - { term: ReplicaSet, chinese: 副本集 }
  - { term: watch, chinese: 监听 }
predictions:
  steps:
    ask: Put the steps in order, with the first at the top.
    options:
      deployment: The Deployment is stored
      replica-set: The ReplicaSet is stored
      pod: The Pod is stored
      node: The Pod is assigned to a node
      sandbox: The runtime creates the Pod's sandbox
      container: The container starts
      running: The Pod's status becomes Running
      available: The Deployment's status becomes available
  actors:
    ask: Which component makes each write?
    options:
      deployment: The Deployment is stored
      replica-set: The ReplicaSet is stored
      pod: The Pod is stored
      node: The Pod is assigned to a node
      running: The Pod's status becomes Running
      available: The Deployment's status becomes available
      kubectl: kubectl
      deployment-controller: Deployment controller
      replicaset-controller: ReplicaSet controller
      scheduler: Scheduler
      kubelet: kubelet
  arrows:
    ask: Does the sequence need a direct connection between these components?
    options:
      needed: Needed
      controllers-scheduler: controllers – scheduler
      scheduler-kubelet: scheduler – kubelet
      controllers-kubelet: controllers – kubelet
      deployment-replicaset: Deployment controller – ReplicaSet controller
  last-step:
    ask: The ReplicaSet controller is stopped, and you create a Deployment. Which is the last object to be stored?
    options:
      nothing: None of them
      deployment: The Deployment
      replica-set: The ReplicaSet
      pod: The Pod
checks:
  steps:
    title: You ordered the steps
    proves: Each step is a reaction to the change before it.
  actors:
    title: You identified the writers
    proves: Each component writes only the objects and fields that it is responsible for.
  arrows:
    title: You identified which connections are needed
    proves: The components cooperate through the API server and need no direct connections.
  last-step:
    title: You predicted the effect of a stopped controller
    proves: Earlier steps still happen, and the sequence waits for the stopped controller.
messages:
  steps:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: Objects are created from the Deployment down to the container. Status is then reported back up.
  steps/pod-first:
    expected: the ReplicaSet before its Pod
    observed: the Pod comes first
    next: The Deployment controller creates a ReplicaSet, and the ReplicaSet controller then creates the Pod.
  steps/started-unplaced:
    expected: the node assignment before the sandbox
    observed: the sandbox comes first
    next: A kubelet sees a Pod only after the Pod has been assigned to its node.
  actors:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: Each object is created by the component one level above it. Its status is written by the component that manages it.
  actors/deployment-makes-pods:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: The Deployment controller creates ReplicaSets. The ReplicaSet controller creates Pods.
  actors/controller-chooses-node:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: Controllers create Pods without a node. The scheduler chooses one and records it.
  actors/controller-reports:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: Only the kubelet knows what is running on its node, so it writes the Pod's status.
  arrows:
    expected: no direct connection is needed
    observed: "{row}: {answered}"
    next: The Deployment still gets its Pod when this connection is blocked, because each component talks only to the API server.
  arrows/direct:
    expected: no direct connection is needed
    observed: "{row}: {answered}"
    next: The Deployment still gets its Pod when this connection is blocked, because each component talks only to the API server.
  last-step/nothing:
    expected: "{expected}"
    observed: you predicted a different step
    next: kubectl stores the Deployment without any controller, and the Deployment controller is still running.
  last-step/deployment:
    expected: "{expected}"
    observed: you predicted a different step
    next: The Deployment controller is still running, and it does not need the ReplicaSet controller to do its own step.
  last-step/pod:
    expected: "{expected}"
    observed: you predicted a different step
    next: Pods are created by the ReplicaSet controller, which is stopped. The sequence ends one step earlier.
story:
  create: kubectl create deployment web
hints:
  - For each step, ask which earlier change triggers it and which component watches for that change.
  - The Deployment controller writes ReplicaSets and the Deployment's status. The ReplicaSet controller writes Pods, the scheduler the node, and the kubelet the Pod's status.
  - The order is Deployment, ReplicaSet, Pod, node, sandbox, container, Running, available. No direct connection is needed, and the last object stored is the ReplicaSet.

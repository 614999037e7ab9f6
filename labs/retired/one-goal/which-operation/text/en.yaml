terms:
  - { term: replica, chinese: 副本 }
  - { term: scheduler, chinese: 调度器 }
  - { term: rolling update, chinese: 滚动更新 }
predictions:
  events:
    ask: Which operation does each event belong to?
    options:
      operation: Operation
      deploy: Deploy
      replicate: Replicate
      schedule: Schedule
      balance: Balance load
      scale: Scale
      heal: Heal
      roll-out: Roll out
      stored: The Deployment web is stored
      first-set: The Deployment controller creates the first ReplicaSet
      second-pod: "2 Pods desired, none exist: the initial Pods are created"
      bound: A Pod is assigned to a node
      second-address: The EndpointSlice lists two ready addresses
      two-to-four: The ReplicaSet's replica count changes from 2 to 4
      two-missing: "4 Pods desired, 2 exist: two Pods are created"
      container-again: A container that exited with an error is restarted
      out-of-service: The crashed Pod's address is marked as not ready
      one-missing: "4 Pods desired, 3 exist: one Pod is created"
      new-image: The image in the Pod template changes
      new-set: The Deployment controller creates a second ReplicaSet
      old-set-down: The old ReplicaSet shrinks from 4 to 3 while the new one grows
      four-to-two: The ReplicaSet's replica count changes from 4 to 2
checks:
  beginnings:
    title: Events from the first start
    proves: Deploying, replicating, scheduling and load balancing are separate control loops.
  numbers:
    title: Events that change the number of Pods
    proves: Scaling changes the desired count, whereas healing restores it.
  changes:
    title: Events after the crash and the image change
    proves: A rollout follows a change to the template, whereas healing follows a failure.
messages:
  beginnings:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: "Look at which object the event changes: the Deployment, a ReplicaSet, a Pod or the EndpointSlice."
  beginnings/controller:
    expected: "{row}: {expected}"
    observed: you answered Replicate
    next: Replicating creates Pods without a node. Assigning a node is the scheduler's job.
  numbers:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Check whether the desired replica count changed just before this event.
  numbers/healing:
    expected: "{row}: {expected}"
    observed: you answered Scale
    next: The desired count was four before and after. The new Pod replaces one that was deleted.
  numbers/scaling:
    expected: "{row}: {expected}"
    observed: you answered Heal
    next: Nothing failed. The Pods are missing because the desired count rose from two to four.
  changes:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Check whether the event was caused by a failure or by a change to the Pod template.
  changes/down:
    expected: "{row}: {expected}"
    observed: you answered Scale
    next: The Deployment still asks for four replicas. Pods with the old template are being replaced by Pods with the new one.
story:
  scaled: The Deployment is scaled to four replicas.
  crash: A container crashes.
  deleted: A Pod is deleted.
  image: The image is changed.
  fewer: The Deployment is scaled to two replicas.
hints:
  - Match each event to one of the six steps in the task, then ask whether the replica count changed, the template changed, or neither did.
  - A new replica count means scaling, a new template means a rollout, and repairing a failure is healing. Node assignments are scheduling, and address changes are load balancing.
  - "Deploy: the stored Deployment and first ReplicaSet. Replicate: the initial Pods. Scale: 2 to 4, its two new Pods, and 4 to 2. Heal: the restart and the single new Pod. Roll out: the image, the second ReplicaSet, and 4 to 3."
simplified:
  - Events that belong to none of these operations, such as heartbeats, are omitted.

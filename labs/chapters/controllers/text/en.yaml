title: How a controller works

quiz:
  desired:
    stem: Who defines the desired state of a Deployment?
    options:
      controller: The Deployment controller, based on demand
      user: You or your tools, by writing its spec
      scheduler: The scheduler, based on free capacity
    explanations:
      controller: The controller reads the spec and acts on it. It writes the status and the ReplicaSets.
      user: The spec is written by people and their tools, such as autoscalers. managedFields records who set each field.
      scheduler: The scheduler only chooses a node for each Pod. It does not decide how many Pods there are.
  reaction:
    stem: You delete a Pod of a ReplicaSet. When is the replacement created?
    options:
      at-once: As soon as the controller's watch reports the deletion
      next-period: At the controller's next periodic check of its Pods
      kubelet-first: After the kubelet tells the controller that the Pod has stopped
    explanations:
      at-once: The watch delivers the change within milliseconds, and the controller reconciles right away.
      next-period: The controller does not poll. Its watch wakes it as soon as the Pod changes.
      kubelet-first: The kubelet does not talk to controllers. A Pod stops counting as soon as it is marked for deletion.
  equal:
    stem: A controller finds that the actual state matches the desired state. What does it do next?
    options:
      returns: It exits, because its work is done
      asks-on: It keeps querying the API server
      waits: It waits for the next change
    explanations:
      returns: If it exited, nothing would correct drift that appears later. A controller keeps running.
      asks-on: Constant queries would overload the API server. A watch delivers changes without repeated requests.
      waits: There is nothing to do until something changes. The watch then wakes it, and it compares again.
  drift:
    stem: A ReplicaSet has been stable for half an hour. You delete one Pod, and another ten minutes later. How many Pods does it end up with?
    options:
      repaired: The number in its spec
      first-only: One fewer than its spec
      not-repaired: Two fewer than its spec
    explanations:
      repaired: Reconciliation continues indefinitely. Each deletion wakes the controller, which creates a replacement.
      first-only: The controller does not stop after one repair. It goes back to waiting for changes.
      not-repaired: It makes no difference how long the ReplicaSet has been stable, because the watch stays open.
  created-after-return:
    stem: A ReplicaSet has three Pods. While its controller is stopped, you scale it to {meanwhile} and then to {wish}. How many Pods does the controller create when it restarts?
    explanations:
      right: "It creates {created}: the current desired count of {wish}, minus the 3 Pods that exist."
      wrong: The controller never sees the {meanwhile}. Subtract the existing Pods from the current desired count.
      controllers/replays-events: Controllers are level-triggered and replay nothing. The {meanwhile} is no longer in the spec, so it has no effect.
      controllers/events-are-lost-for-good: The events are missed, but the new count is stored in the spec, which the controller reads when it restarts.
  two-managers:
    stem: Two instances of kube-controller-manager run on different machines. Which of them reconciles objects?
    options:
      both: Both, at the same time
      lease-holder: The one that holds the Lease
      by-turns: Each in turn, for a few seconds
    explanations:
      both: Two active instances could both create the same missing Pod, so only one is active.
      lease-holder: With leader election, one instance holds and renews a Lease. The other takes over if it expires.
      by-turns: The leader keeps the Lease for as long as it renews it, and the other instance waits.
  unfitting-node:
    stem: A ReplicaSet's Pods have the nodeSelector `disk=ssd` and run on a node with that label. You move the label to another node. What happens to the Pods?
    options:
      moved: A controller moves them to the other node
      replaced: They are replaced by Pods on the other node
      stays: They keep running on the original node
    explanations:
      moved: Pods are not moved. Once spec.nodeName has been set, it cannot be changed.
      replaced: The ReplicaSet controller counts Pods by their own labels. It does not check their nodes' labels.
      stays: The scheduler evaluates a nodeSelector when it places a Pod, and does not revisit running Pods.
  orphan:
    stem: You change a Pod's label so that it no longer matches its ReplicaSet's selector. What happens to that Pod?
    options:
      deleted: It is deleted by the controller
      released: It keeps running without an owner
      still-owned: It keeps running in the ReplicaSet
    explanations:
      deleted: The controller deletes only surplus Pods that match its selector, and this one no longer matches.
      released: The controller removes its owner reference and creates a replacement, leaving the relabeled Pod running.
      still-owned: Ownership follows the selector, so the controller removes its owner reference from the Pod.
  stray:
    stem: A ReplicaSet has its three Pods. You create a fourth Pod whose labels match its selector. What happens?
    options:
      one-deleted: The ReplicaSet adopts it and deletes one Pod
      four: The ReplicaSet ignores it, and four Pods run
      refused: The API server rejects the new Pod as a duplicate
    explanations:
      one-deleted: A matching Pod without an owner is adopted. That makes four where three are desired, so one is deleted.
      four: The controller does not remember which Pods it created. It counts those that match its selector.
      refused: The API server does not compare new Pods with selectors. It stores the Pod, and the controller reacts.
  same-pod:
    stem: A Pod of a ReplicaSet is deleted. What takes its place?
    options:
      same: The same Pod, under its old name
      new-name: A new Pod with a different name
      restarted: The old Pod's containers, restarted
    explanations:
      same: A ReplicaSet has the API server generate a new name for every Pod that it creates.
      new-name: The controller creates a Pod from the template, with a new name and UID and none of the old Pod's local files.
      restarted: The kubelet restarts containers only within a Pod that still exists, and this Pod was deleted.
  deployment-alone:
    stem: The ReplicaSet controller is stopped, and you create a Deployment. What exists half a minute later?
    options:
      pods: The Deployment, a ReplicaSet and Pods
      nothing: The Deployment and nothing else
      only-a-set: The Deployment and an empty ReplicaSet
    explanations:
      pods: The Deployment controller does not create Pods. That is the job of the stopped controller.
      nothing: The Deployment controller is still running, and it creates its ReplicaSet regardless of other controllers.
      only-a-set: The Deployment controller does its step, and the ReplicaSet then waits for its own controller.
  second-apply:
    stem: "You apply a Deployment server-side with `replicas: 2`. A colleague scales it to 5. What happens when you apply the same file server-side again?"
    options:
      refused: The whole apply is rejected with a conflict
      overwrites: The apply succeeds and restores 2 replicas
      merged: Everything is applied except for replicas
    explanations:
      refused: Another manager now owns the field with a different value. You can force the change or remove the field from your file.
      overwrites: That would require --force-conflicts. Without it, the API server protects the other manager's value.
      merged: An apply succeeds or fails as a whole, so nothing is stored if any field conflicts.
  who-writes:
    stem: Match each object or field with its writer.
    options:
      replicas: spec.replicas of a Deployment
      node-name: spec.nodeName of a Pod
      pod-status: status of a Pod
      replica-set: A new ReplicaSet of a Deployment
      pods: The Pods of a ReplicaSet
      user: You or your tools
      scheduler: Scheduler
      kubelet: kubelet
      deployment-controller: Deployment controller
      replicaset-controller: ReplicaSet controller
    explanations:
      right: You write the desired state, and each later step is written by the component that is responsible for it.
      wrong: "Follow the chain: the Deployment controller creates ReplicaSets, their controller creates Pods, the scheduler assigns nodes, and the kubelet reports status."

misconceptions:
  loop-ends-when-equal:
    belief: A controller's loop ends when the actual state matches the desired state.
    truth: The controller keeps running. It waits for the next change and compares again.
  polls:
    belief: A controller checks the state every few seconds.
    truth: A watch wakes it as soon as something changes. Periodic resyncs are only a safety net.
  busy-while-nothing-happens:
    belief: A controller's endless loop queries the API server constantly.
    truth: It waits on a watch, which sends almost nothing while the state is unchanged.
  replays-events:
    belief: After a restart, a controller replays the events that it missed.
    truth: It compares the current desired state with the current actual state.
  events-are-lost-for-good:
    belief: Changes made while a controller is down never take effect.
    truth: The changes are stored in the objects, which the controller lists when it restarts.
  controller-defines-desired:
    belief: An object's controller defines its desired state.
    truth: Users and their tools write the spec. The controller acts on it and writes the status.
  controller-chooses-node:
    belief: The ReplicaSet controller decides which node a Pod runs on.
    truth: It creates Pods without a node, and the scheduler assigns one.
  controller-moves-pods:
    belief: A controller moves a Pod that is on the wrong node.
    truth: Pods are not moved. Controllers can only delete a Pod and create another.
  controller-writes-status-of-pods:
    belief: A controller reports that a Pod is running.
    truth: The kubelet on the Pod's node reports that.
  deployment-makes-pods:
    belief: The Deployment controller creates Pods.
    truth: It creates ReplicaSets, and the ReplicaSet controller creates the Pods.
  one-controller-does-all:
    belief: If one controller stops, the others stop too.
    truth: Controllers are independent, so the others keep doing their own steps.
  they-call-each-other:
    belief: Controllers notify the scheduler, which notifies the nodes.
    truth: Each component watches the API server. They need no direct connections.
  orphan-is-deleted:
    belief: A ReplicaSet deletes a Pod whose labels stop matching.
    truth: It releases the Pod, which keeps running, and creates a replacement.
  owner-for-life:
    belief: A Pod belongs to its ReplicaSet for its whole life.
    truth: It belongs to the ReplicaSet only while its labels match the selector.
  strays-do-not-count:
    belief: A ReplicaSet counts only the Pods that it created.
    truth: It adopts matching Pods that have no controller, and deletes any surplus.
  same-pod-again:
    belief: A ReplicaSet brings a deleted Pod back.
    truth: It creates a different Pod with a new name and UID.
  first-writer-owns:
    belief: Every field belongs to the client that created the object.
    truth: Ownership passes to the client that changes a field's value, as recorded in managedFields.
  apply-overwrites:
    belief: Server-side apply overwrites what others have changed.
    truth: It is rejected with a conflict, unless you force it.

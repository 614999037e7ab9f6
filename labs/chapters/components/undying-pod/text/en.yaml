level:
  learned: "The controllers replace missing Pods, so the everyday way to close is `kubectl scale --replicas=0`. Now reopen the shop, in a power cut."
checks:
  gone:
    title: The Pod is gone, and stays gone
    proves: Only a controller creates a replacement.
messages:
  gone:
    expected: no Pod
    observed: the Pod runs
    happened: "The shop is one Pod of a Deployment, and six components look after it."
    next: "Click Delete."
  replaced:
    expected: no Pod
    observed: a replacement
    happened: "It's back: the Deployment still asks for one Pod, so a component made a new one."
    next: "Watch where the new Pod appears, and switch that component off."
  untested:
    expected: no Pod
    observed: the Pod exists
    happened: "Switching a component off does not remove the Pod."
    next: "Click Delete. Does it still come back?"
  pending:
    expected: no Pod
    observed: a Pending Pod
    happened: "A new Pod was still created, but without the scheduler it gets no node and stays Pending."
    next: "Stop the component that created it, and delete again."
  terminating:
    expected: no Pod
    observed: a Terminating Pod
    happened: "The Pod is stuck in Terminating, because the kubelet is what stops its container."
    next: "Switch the kubelet back on."
  no-api:
    expected: no Pod
    observed: kubectl fails
    happened: "Now you cannot delete anything: every change goes through the API server into etcd."
    next: "Keep those two on, and try another component."
  unwanted:
    expected: no Pod
    observed: no desired replica
    happened: "That is the proper way to close, but the dare is to do it while the Deployment still asks for a Pod."
    next: "Start over, and stop a component."
  relabeled:
    expected: no Pod
    observed: a Pod with other labels
    happened: "The Pod still runs. Without its label, it has only left the ReplicaSet and the Service."
    next: "Delete it by its name."
  blocked:
    expected: a stopped component
    observed: it is still running
    happened: "No Pod exists, but the component that replaces Pods still runs, and only something else keeps it from doing so."
    next: "Start over, and stop that component."
  returns:
    expected: no Pod, for good
    observed: a component that is about to restart
    happened: "The Pod is gone only for now: the controller manager is a static Pod, which its kubelet will restart."
    next: "A static Pod stays stopped once its manifest has left `/etc/kubernetes/manifests`."
hints:
  - "The controllers create Pods. Click them, and then click Delete."

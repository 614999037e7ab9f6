steps:
  released, no-traffic: |-
    One Pod of `shop` misbehaves, and its developers want to examine it alive. Use `kubectl exec` to find the one that wrote `/tmp/dump`, and take it out of both the ReplicaSet and the Service.

    `kubectl get pods --show-labels`
checks:
  released:
    title: Only the faulty Pod is released
    proves: A ReplicaSet releases a Pod that stops matching its selector, and leaves it running.
  no-traffic:
    title: The Service sends it no traffic
    proves: A Service selects Pods by their labels, regardless of their owner.
  serving: { title: The ReplicaSet has three ready Pods }
messages:
  released:
    expected: no owner for the Pod with `/tmp/dump`
    observed: that Pod still has an owner
    happened: The Pod with `/tmp/dump` still matches its owner's selector.
    next: Compare that Pod's labels with the ReplicaSet's selector. Does it still match?
  released/lost:
    expected: a running Pod with `/tmp/dump`
    observed: no Pod has that file
    happened: No running Pod has `/tmp/dump` anymore.
    next: Undo that command, or start over, and keep the container running.
  released/healthy:
    expected: the healthy Pods stay in the ReplicaSet
    observed: "`{pod}` has no dump and no owner"
    happened: "`{pod}` left the ReplicaSet, but it is healthy."
    next: Undo that command, or start over, and find the faulty Pod with `kubectl exec POD -- ls /tmp`.
  no-traffic:
    expected: no endpoint for the Pod with `/tmp/dump`
    observed: the Service still lists that Pod
    happened: The Service still lists the faulty Pod as an endpoint.
    next: The Service has its own selector. Compare it with the Pod's labels.
  serving:
    expected: 3 ready Pods in the ReplicaSet
    happened: The ReplicaSet no longer has three ready Pods.
    next: Compare the DESIRED and READY columns of `kubectl get replicasets` with the task.
facts:
  dump: The Pod that has `/tmp/dump` is the faulty one.
hints:
  - Run `kubectl exec POD -- ls /tmp` for each Pod. Then compare `kubectl get pods --show-labels` with the two selectors in `shop.yaml`.
  - A ReplicaSet releases a Pod that stops matching its selector. The Service follows its own selector, so the Pod must match neither.
  - Both selectors require `app=shop`. `kubectl label pod POD KEY-` removes a label.

predictions:
  afterwards:
    ask: The Deployment is gone, and you delete one of the two Pods. What is running 30 seconds later?
    options:
      replaced: The other Pod and a new one
      one-left: Only the other Pod
      none-left: No Pod
checks:
  deleted:
    title: No Deployment is left
    proves: An owner can be deleted without its dependents.
  running: { title: Two Pods of the shop are ready }
  afterwards: { title: "Prediction: a deleted Pod" }
messages:
  deleted: { expected: 0 Deployments, next: Delete the Deployment in a way that leaves its dependents. }
  running:
    expected: 2 ready Pods
    next: Start over, and delete the Deployment in a way that leaves its ReplicaSet and Pods as they are.
  afterwards/one-left:
    expected: the other Pod and a new one
    observed: you predicted that only the other Pod runs
    next: Find out which controller creates Pods, and whether its object still exists.
  afterwards/none-left:
    expected: the other Pod and a new one
    observed: you predicted that no Pod runs
    next: Look at the owner of the other Pod.
hints:
  - Read about `--cascade` in `kubectl delete --help`.
  - The garbage collector deletes an object whose owner is gone, but leaves one that names no owner.
  - Delete the Deployment with `--cascade=orphan`.

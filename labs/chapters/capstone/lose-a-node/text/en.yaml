steps:
  survives, replacement: Both replicas run on `worker-2`, which is about to lose power. Add a rule to `ferry.yaml` that keeps them apart while both nodes work, but lets them share the last one, and press **Apply**.
  budget: Nodes also go down for maintenance. Complete `budget.yaml` so that a drain takes one `ferry` replica at a time, however far the site is scaled up later.
checks:
  selector: { title: The budget does not cover every Pod in the namespace }
  survives:
    title: The replicas are spread, and one serves after the power failure
    proves: Only a replica that is already running elsewhere helps in the first minutes.
  budget: { title: A drain may take one replica at a time }
  replacement: { title: A replica that leaves an unusable node can start on the other }
story:
  power: worker-2 loses power.
simplified:
  - To keep this step small, its cluster has no Ingress controller and no NetworkPolicy.
messages:
  survives:
    expected: a ready replica one minute after the failure
    happened: A minute after the power failure, no replica was ready.
    next: Read the NODE column of `kubectl get pods -o wide`.
  survives/spread:
    expected: one replica on each node
    happened: One of the two nodes got no replica.
    next: Follow the rollout with `kubectl get pods -o wide -w`. Which Pods did the scheduler count?
  survives/rule:
    expected: a rule that keeps the replicas apart
    observed: they are apart only by chance
    happened: The replicas landed on different nodes only by chance.
    next: Compare the Pod template's rule with `kubectl get pods --show-labels` and `kubectl get nodes --show-labels`.
  budget:
    expected: one budget that keeps 1 of the 2 Pods
    observed: the budget keeps {found}
    happened: A drain would not take the two replicas one at a time.
    next: Read ALLOWED DISRUPTIONS in `kubectl get pdb`, and the selector in `kubectl describe pdb`.
  replacement:
    expected: a node for the replacement Pod
    observed: it stays Pending
    happened: With `worker-2` down, a replacement Pod stayed `Pending`.
    next: Drain `worker-2` and describe the pending Pod. Then uncordon the node.
  selector:
    expected: a budget for this application only
    observed: it also selects the Pods of other applications
    happened: The budget also counted another application's Pods.
    next: Read the selector in `kubectl describe pdb`. An empty selector matches everything.
  budget/scaled:
    expected: a budget that keeps 3 Pods when the autoscaler runs 4
    observed: the budget keeps {found}
    happened: With four replicas, the budget kept {found} instead of three.
    next: Which field of a budget keeps its meaning when the replica count changes?
  budget/percentage:
    expected: a budget that allows one eviction at any number of replicas
    happened: A budget of {found} grows with the site, so a drain of a larger one would take several replicas at once.
    next: Which kind of value stays the same when the replica count changes?
hints:
  - One change is `topologySpreadConstraints` in the Pod template, and the other goes into the budget.
  - The spread constraint should count only the new revision's Pods, and leave out a node that is cordoned or down. The budget needs a selector and a number.
  - "Add a constraint on `kubernetes.io/hostname` for `app: ferry`, with `maxSkew: 1`, `matchLabelKeys` and `nodeTaintsPolicy: Honor`. Give the budget the same selector and `maxUnavailable: 1`."

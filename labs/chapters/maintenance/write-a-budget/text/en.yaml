steps:
  available: All three replicas of `api` run on `worker-1`, which will be drained tonight, and it can spare only one at a time. Repair `budget.yaml`, and press **Apply** to rehearse the drain.
  scaled: Next month, `api` grows to twelve replicas, and can still spare only one. Write the budget so that it holds at any size.
checks:
  selector: { title: The budget does not cover every Pod in the namespace }
  available:
    title: Two replicas stay ready throughout the drain
    proves: A budget makes each eviction wait for the previous replacement.
  scaled:
    title: With twelve replicas, still only one may be evicted
    proves: "`maxUnavailable` keeps its meaning when the replica count changes."
  drained: { title: The drain finishes }
story:
  drain: worker-1 is drained.
messages:
  available:
    expected: at least 2 ready replicas at all times
    observed: only {found} ready
    happened: During the drain, the ready replicas of `api` fell to {found}.
    next: Run `kubectl describe pdb api`. Does it count all three Pods, and how many disruptions does it allow?
  scaled:
    expected: 1 allowed disruption with twelve replicas
    happened: "A test scaled `api` to twelve replicas: {found}."
    next: Does your budget count the Pods that must remain, or those that may be missing?
  drained:
    expected: no Pod of api is left on worker-1
    observed: the drain is still waiting
    happened: The budget blocks the drain, so `worker-1` cannot be patched.
    next: Read ALLOWED DISRUPTIONS in `kubectl get pdb`. A drain needs at least one.
  selector:
    expected: a budget for this application only
    observed: it also selects the Pods of other applications
    happened: The budget also covers the Pods of other applications.
    next: Read the selector in `kubectl describe pdb`. An empty selector matches everything.
phrases:
  selects-nothing: no budget selects the Pods of api
  allowed: "{found} allowed disruptions"
hints:
  - A budget applies to the Pods that its selector matches. Compare it with the labels in `api.yaml`.
  - "`minAvailable` fixes how many Pods remain, and `maxUnavailable` how many may be missing. Which of the two does the task fix?"
  - "Select `app: api`, and replace `minAvailable` with `maxUnavailable: 1`."

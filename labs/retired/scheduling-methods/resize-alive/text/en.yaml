terms:
  - { term: in-place resize, chinese: 原地调整资源 }
predictions:
  sizes:
    ask: What happens within ten seconds of each resize?
    options:
      refused: it is rejected, because requests cannot change
      restarted: it is applied, and the container restarts
      moved: the Pod moves to node-b
      done: it is applied without a restart
      deferred: it is deferred until there is room
      infeasible: it is infeasible on this node
checks:
  predict-sizes:
    title: The outcome of each resize
    proves: A running Pod's requests can change, but its node cannot.
  grown:
    title: api has 1500m
    proves: The kubelet applies a deferred resize once there is room.
  same-api:
    title: The Pod api is never deleted or restarted
    proves: An in-place resize keeps the container running.
  batch-runs:
    title: batch has one running Pod at the end
    proves: Its Deployment can replace the Pod on another node.
messages:
  predict-sizes:
    expected: "{expected}"
    observed: "{row}: {answered}"
    next: Compare {row} with the CPU that api could get on node-a now, and with the node's total allocatable CPU.
  predict-sizes/refused:
    expected: "{expected}"
    observed: "you answered: rejected"
    next: The resize subresource accepts changes to a running Pod's CPU and memory. Check whether this size fits on the node.
  predict-sizes/restarted:
    expected: "{expected}"
    observed: "{row}: restarted"
    next: A resize restarts the container only if its resizePolicy requires it, and api has no such policy.
  predict-sizes/moved:
    expected: "{expected}"
    observed: "{row}: moved"
    next: A Pod cannot change nodes, so only the room on node-a matters.
  grown:
    expected: api has 1500m
    observed: "{found}"
    next: Run `kubectl describe pod api`, and compare its request with the patch files.
  grown/pending:
    expected: api has 1500m
    observed: "{found}"
    next: The node lacks room for the requested size. Make sure that you asked for 1500m, then find a Pod on node-a that could run elsewhere.
  grown/by-patch:
    expected: api has 1500m
    observed: "{found}"
    next: Read the error from your patch, and compare your command with the one in the task.
  same-api:
    expected: the original Pod api, never restarted
    observed: it was restarted or deleted
    next: Start over and leave api running. Make room by removing a different Pod from node-a.
  batch-runs:
    expected: one running Pod of batch
    observed: no Pod of batch is running
    next: batch needs one replica with 1200m, which fits on node-b. Restore the Deployment if you scaled or deleted it.
story:
  ResizeStarted: "{object}: the resize starts"
  ResizeCompleted: "{object}: the resize is complete"
  ResizeDeferred: "{object}: the resize is deferred: {message}"
  ResizeInfeasible: "{object}: the resize is infeasible: {message}"
hints:
  - node-a has 300m free, so api can grow to 800m right away. Which size exceeds the whole node?
  - Request 1500m and look for PodResizePending in `kubectl describe pod api`. If you then delete the batch Pod, its Deployment creates another.
  - 700m is applied, 1500m is deferred and 3000m is infeasible. Patch with 1500m.yaml, then run `kubectl delete pods -l app=batch`.
simplified:
  - Only requests change here, but limits are resized in the same way. A real 1.36 API server rejects a resize beyond the node's allocatable resources instead of marking it Infeasible.

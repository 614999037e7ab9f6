steps:
  nodes: |-
    Every node needs exactly one `disk-watch`, including nodes that join later. Give it a kind that fits in `workloads.yaml`, and press **Apply**.

    `kubectl get pods -o wide`
  once: |-
    `migrate` changes the database's schema, again and again. Make it succeed once and stay finished.

    `kubectl get pods`
checks:
  nodes:
    title: Every node runs one disk-watch, and a new node would too
    proves: A DaemonSet follows the list of nodes instead of a replica count.
  once:
    title: migrate succeeds once and stays finished
    proves: A Job treats exit code 0 as the goal, where a Deployment restarts the container.
messages:
  nodes/kind:
    expected: a workload disk-watch whose Pods follow the nodes
    observed: disk-watch is missing, or is of a kind that does not follow them
    happened: Nothing ensures that each node gets one `disk-watch`.
    next: Which kind of workload adds a Pod when a node joins?
  nodes:
    expected: 3 ready Pods
    happened: "`disk-watch` does not have exactly three ready Pods, one for each node."
    next: "`kubectl get pods -o wide` shows the status and the node of each."
  nodes/later:
    expected: a fourth Pod when a fourth node joins
    observed: the new node got none
    happened: A fourth node joined, and got no `disk-watch`.
    next: Does the Pod template select nodes by something that only today's nodes have?
  once/kind:
    expected: a workload migrate that can finish
    observed: migrate is missing, or is of a kind that runs it again
    happened: No workload named `migrate` would run once and stay finished.
    next: Which kind of workload treats a successful exit as its goal?
  once:
    expected: 1 successful run
    happened: "`migrate` did not succeed exactly once."
    next: Read `kubectl describe job migrate`, and the log of its Pod.
  once/work:
    expected: the migration's own output
    happened: "`migrate` finished without printing “added the column email”."
    next: Compare the container's command with the original one.
  nodes/work:
    expected: a report on the disk in the log of disk-watch
    observed: the log has no output of `df`
    happened: "`disk-watch` runs, but logs no output of `df`."
    next: Compare the container's command with the original one.
  nodes/old:
    expected: one workload named disk-watch
    observed: the Deployment still runs beside the new one
    happened: The old Deployment still exists beside the new workload.
    next: Remove the Deployment from `workloads.yaml`.
  once/old:
    expected: one workload named migrate
    observed: the Deployment still runs beside the new one
    happened: The old Deployment still exists beside the new workload.
    next: Remove the Deployment from `workloads.yaml`.
hints:
  - "Ask two questions about each: does it end, and what decides how many Pods there are?"
  - One kind runs a Pod on every node, and has no `replicas`. Another runs a Pod to completion, needs no `selector`, and is in the API group `batch`.
  - "Make `disk-watch` a `DaemonSet` and remove `replicas`. Make `migrate` a `batch/v1` `Job`, remove `replicas` and `selector`, and add `restartPolicy: Never` to its Pod's `spec`."

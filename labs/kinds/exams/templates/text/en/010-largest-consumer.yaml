title: Find the Pod that uses the most memory
task: |
  Look at the Pods in the namespace `<<namespace>>`, without changing them.

  1. Among those with the label `tier=<<tier>>`, find the one that uses the most memory. Write only its name to `/opt/answers/largest.txt`.
  2. Write the names of all Pods in the namespace to `/opt/answers/by-age.txt`, one on each line, with the oldest first and without a header.
checks:
  largest: largest.txt names the Pod that uses the most memory
  sorted: by-age.txt lists the Pods from oldest to newest
explanation: |
  `kubectl top` accepts a label selector, and sorts by `cpu` or `memory`. `kubectl get` sorts by a field that holds a number or a string, in ascending order.

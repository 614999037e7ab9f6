title: Compare requests with usage
task: |
  Answer these questions without changing the cluster.

  1. On which node do the Pods request the most CPU in total? Write its name and that total in millicores to `/opt/answers/node.txt`, as in `worker-9 250m`.
  2. Which container of the Pod `<<app>>` in the namespace `<<namespace>>` uses the most memory? Write its name to `/opt/answers/container.txt`.
  3. Which Pod in that namespace has the QoS class `BestEffort`? Write its name to `/opt/answers/best-effort.txt`.
checks:
  node: node.txt has the node and its requested CPU
  container: container.txt names the container that uses the most memory
  class: best-effort.txt names the BestEffort Pod
explanation: |
  `kubectl describe node` adds up requests, which the scheduler uses, whereas `kubectl top` shows actual usage. A container with only a limit gets an equal request, so its Pod is not `BestEffort`.

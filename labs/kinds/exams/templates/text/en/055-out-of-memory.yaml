title: Find the workload that runs out of memory
task: |
  Two Deployments in the namespace `<<namespace>>` keep restarting, but only one is killed for exceeding its memory limit. Change only the resources of that one.

  1. Write the name of that Deployment to `/opt/answers/killed.txt`.
  2. Triple its memory limit.
  3. Give its Pods the QoS class `Guaranteed`, without changing their CPU request.
checks:
  found: killed.txt names the Deployment
  limit: It runs with a memory limit of <<memory.tripled>>Mi
  guaranteed: Its Pods are Guaranteed, with a CPU request of 100m
phrases:
  classes: the QoS classes of the Pods are {found}
explanation: |
  After a container is killed for exceeding its memory limit, its last state has the reason `OOMKilled` and the exit code 137. A Pod is `Guaranteed` if every container has CPU and memory limits that equal its requests.

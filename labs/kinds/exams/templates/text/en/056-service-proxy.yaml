title: Find out why a new Service does not respond
task: |
  The Pod `<<app>>` in the namespace `<<namespace>>` responds on its own IP address, but not on the cluster IP of its new Service. You can test from `ssh worker-1`.

  1. Write the name of the cluster component that is at fault to `/opt/answers/component.txt` on this host.
  2. Repair that component. Change nothing outside `kube-system`.
checks:
  named: component.txt names the component
  responds: The component runs, and the Service responds
explanation: |
  The Service has an endpoint, so the next suspect is kube-proxy, which turns Services into rules on each node. Its old rules stay when it stops, which is why only new or changed Services fail.

title: Repair a control plane component
task: |
  The Deployment `<<app>>` in the namespace `<<namespace>>` has no running Pod, because a component of the control plane is failing. You can reach its node with `ssh control-plane`.

  1. Write the name of that component to `/opt/answers/component.txt` on this host.
  2. Repair it, so that the Deployment becomes ready.
checks:
  named: component.txt names the failing component
  repaired: The component runs, and the Deployment is ready
explanation: |
  A Pending Pod without events points to the scheduler, and a Deployment without a ReplicaSet to the controller manager. The component's log names the unknown flag or the missing file. It is a static Pod, so edit its manifest on the node; the kubelet then restarts it.

title: Add a worker node
task: |
  The machine `worker-1` is prepared, but is not part of the cluster. You can reach it and `control-plane` with `ssh`.

  1. Create the bootstrap token `<<token>>`, valid for <<hours>> hours. Do not delete it afterwards.
  2. Join `worker-1` to the cluster. It must become `Ready`.
  3. Make `kubectl get nodes` show its role as `<<role>>`.
checks:
  token: The token exists and is valid for <<hours>> hours
  joined: worker-1 is a Ready node
  role: Its role is <<role>>
explanation: |
  `kubeadm token create --print-join-command` prints the whole command, including the hash of the CA's public key. The `ROLES` column comes from labels named `node-role.kubernetes.io/ROLE`.

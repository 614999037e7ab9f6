title: Filter system calls by default
task: |
  1. Make the node `worker-1` run new containers with the runtime's default seccomp profile if they name no profile.
  2. The Pod of the Deployment `<<app>>` in the namespace `<<namespace>>` must run with that profile.
  3. So must the Pod of the Deployment `<<other>>` there.
checks:
  default: A new Pod has a seccomp filter
  first: The Pod of <<app>> has a filter
  second: The Pod of <<other>> has a filter
explanation: |
  The kubelet's `seccompDefault` applies to containers that start later and have no profile. A Pod's profile overrides that default, a container's own overrides both, and a privileged container has no filter. `/proc/1/status` shows `Seccomp: 2` under a filter.

title: Confine a DaemonSet with a seccomp profile
task: |
  1. Write a seccomp profile that makes the system calls `<<call.first>>` and `<<call.second>>` fail with "Operation not permitted", and allows all others. Install it as `<<profile>>` in the kubelet's seccomp directory on `worker-1` and `worker-2`.
  2. Run both Pods of the DaemonSet `<<app>>` in the namespace `<<namespace>>` with that profile.
checks:
  installed: Both nodes have the profile
  confined: In both Pods, those calls fail and others work
explanation: |
  `localhostProfile` is relative to `/var/lib/kubelet/seccomp`, and a container cannot start on a node that lacks the file. `SCMP_ACT_ERRNO` makes a call fail, whereas `SCMP_ACT_LOG` lets it succeed. The profile replaces `RuntimeDefault`, so one that allows calls by default, as here, is too weak for production.

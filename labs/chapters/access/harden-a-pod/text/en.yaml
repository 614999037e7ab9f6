terms:
  - { term: security context, chinese: 安全上下文 }
  - { term: emptyDir, chinese: 空目录卷 }
steps:
  user: "The Pod `worker` runs as root, just to write the time to a file. Run it as user 10001 instead: edit `worker.yaml` and press **Apply**."
  privileges: An ordinary user can still gain privileges. Forbid privilege escalation, and leave the container no Linux capabilities.
  files: An intruder could still leave files in the container. Make its root file system read-only, and give it somewhere to write `/work/heartbeat`.
checks:
  user:
    title: The container runs as user 10001
    proves: "`runAsUser` overrides the user that the image specifies."
  privileges:
    title: It has no extra privileges
    proves: The process has no capabilities and cannot gain any.
  files:
    title: It writes its heartbeat on a read-only root
    proves: A volume stays writable when the rest of the file system is not.
  contained:
    title: The command is unchanged, and the Pod has no access to its node
    proves: The application needed neither a change nor the node's files.
messages:
  user:
    expected: "`id -u` prints 10001"
    happened: "A test ran `id -u` in `worker`, and got: {found}."
    next: Run `kubectl exec worker -- id`. Which field of a `securityContext` chooses the user?
  privileges/escalation:
    expected: "allowPrivilegeEscalation: false"
    happened: "The container does not have `allowPrivilegeEscalation: false`."
    next: Look for this field in `kubectl get pod worker -o yaml`. It exists only in a container's `securityContext`.
  privileges/capabilities:
    expected: an empty set of capabilities
    happened: The container did not report an empty set of capabilities.
    next: Run `kubectl exec worker -- grep CapBnd /proc/1/status`. Any digit other than 0 is a capability that is left.
  files/read-only:
    expected: "readOnlyRootFilesystem: true"
    happened: "The container does not have `readOnlyRootFilesystem: true`."
    next: Look for this field in `kubectl get pod worker -o yaml`. It exists only in a container's `securityContext`.
  files/heartbeat:
    expected: a fresh time in /work/heartbeat
    happened: No new time appeared in `/work/heartbeat` within 10 s.
    next: Read `kubectl logs worker`. What stays writable when the root file system is not?
  contained/node:
    expected: no access to the node
    happened: "The Pod fails the test for isolation from its node: {found}."
    next: Remove that setting. An emptyDir volume provides a writable directory.
  contained/command:
    expected: the original command
    happened: "`worker` no longer runs its original command."
    next: Restore the `command` line. Change the container's surroundings instead.
hints:
  - Start with a `securityContext` on the container. Apply it, then read the Pod's log.
  - A read-only root file system does not affect volumes. Which type of volume provides an empty, writable directory?
  - "Set `runAsUser: 10001`, `allowPrivilegeEscalation: false` and `readOnlyRootFilesystem: true`, and drop `ALL` capabilities. Then mount an `emptyDir` at `/work`."

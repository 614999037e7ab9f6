steps:
  restricted: The site is live, and its security review is due. Edit the Pod spec in `ferry.yaml` to meet the `restricted` level of Pod Security, and press **Apply**.
  container: Leave an intruder less to work with. Give the Pods a read-only root filesystem and no API token, and see that the server still starts.
  network: An intruder could still reach the rest of the cluster. In `policy.yaml`, let the site's Pods accept connections only from `kube-system`, where the Gateway's proxy runs, and open none themselves.
checks:
  selector: { title: The policy does not isolate every Pod in the namespace }
  restricted: { title: The Pods meet the restricted level }
  container: { title: They have a read-only root filesystem and no API token }
  network:
    title: Only kube-system can connect to them, and they can connect to nothing
    proves: Replies to an allowed connection need no egress rule.
  serving: { title: "The rollout finishes, and ferry.example still serves the timetable" }
messages:
  restricted:
    expected: no objection from the restricted level
    happened: The `restricted` level would reject these Pods.
    next: Run `kubectl label namespace default pod-security.kubernetes.io/warn=restricted`, then change and apply the file to see the full list.
  container/files:
    expected: a read-only root filesystem
    happened: A container's root filesystem is still writable.
    next: Read `kubectl explain pod.spec.containers.securityContext`.
  container/token:
    expected: Pods without a ServiceAccount token
    happened: The Pods still get an API token.
    next: Look under Mounts in `kubectl describe pod -l app=ferry`.
  network/in:
    expected: no connection from outside kube-system
    happened: The site accepts connections from outside `kube-system`.
    next: Read the allowed sources in `kubectl describe networkpolicy ferry`.
  network/out:
    expected: no connection from the site's Pods
    happened: The site's Pods can still open connections.
    next: Read the policy types in `kubectl describe networkpolicy ferry`.
  serving/rollout:
    expected: a finished rollout
    happened: The rollout of `ferry` did not finish.
    next: Run `kubectl get pods`, and read the log of the new Pod. Where is it trying to write?
  serving:
    expected: the timetable
    happened: A passenger got no timetable from `ferry.example`.
    next: Compare the policy's source with `kubectl get namespace kube-system --show-labels`.
  selector:
    expected: a policy for this application only
    observed: it also isolates the Pods of other applications
    happened: The policy also cuts off other applications' Pods.
    next: Read the selector in `kubectl describe networkpolicy`. An empty selector matches everything.
phrases:
  writable-init: an init container has a writable one
hints:
  - Make one change at a time, and check `kubectl get pods` after each. If a new Pod crashes, its log names a directory.
  - The restricted level wants four settings, about the user, privilege escalation, capabilities and seccomp. A read-only server can still write to an `emptyDir`. A policy type without rules allows nothing.
  - "Set `runAsNonRoot`, `seccompProfile`, `allowPrivilegeEscalation`, `capabilities.drop`, `readOnlyRootFilesystem` and `automountServiceAccountToken`, and mount an `emptyDir` at `/tmp`. Add the policy type `Egress`, and allow ingress from `kubernetes.io/metadata.name: kube-system`."

terms:
  - { term: PID namespace, chinese: PID 命名空间 }
  - { term: pause container, chinese: 暂停容器 }
predictions:
  first:
    ask: Which process is PID 1 in a Pod whose containers share a PID namespace?
    options:
      app: the first container's main process
      pause: the sandbox's pause process
      init: the first process of the node
  edit:
    ask: What happens if you try to turn on process sharing in a running Pod with `kubectl edit`?
    options:
      restarted: the containers restart with the new setting
      refused: the API server rejects the change
      later: the change takes effect at the next restart
checks:
  predict-first:
    title: "Prediction: PID 1"
    proves: The sandbox starts first, so its pause process is the first in the shared namespace.
  predict-edit:
    title: "Prediction: editing the running Pod"
    proves: Most of a Pod's spec is immutable, so you replace the Pod to change it.
  signal-arrives:
    title: A signal from debug reaches the application
    proves: A process can signal only the processes that are visible in its PID namespace.
  sees-the-app:
    title: debug sees the Pod's processes
    proves: With a shared PID namespace, ps lists the processes of every container in the Pod.
  nothing-more:
    title: The Pod has no host namespace, hostPath volume or privileged container, and adds no capability except SYS_PTRACE
    proves: The Pod has no access to the node's processes, network or IPC.
  same-pod:
    title: The Pod keeps its two containers, with their names and images
    proves: A setting on the Pod is enough, with no change to the containers.
messages:
  predict-first/app:
    expected: the pause process
    observed: "you predicted: the first container's main process"
    next: A container's main process is PID 1 only in a private PID namespace. Fix the Pod and run `ps` in debug.
  predict-first/init:
    expected: the pause process
    observed: "you predicted: the first process of the node"
    next: "The node's processes are visible only with `hostPID: true`. Fix the Pod and run `ps` in debug."
  predict-edit/restarted:
    expected: the API server rejects the change
    observed: "you predicted: the containers restart"
    next: The field is immutable. Change it in the file, run `kubectl apply -f tools.yaml` against the running Pod and read the error.
  predict-edit/later:
    expected: the API server rejects the change
    observed: "you predicted: it takes effect later"
    next: Namespaces are set up with the sandbox, so the field is immutable. Try `kubectl apply -f tools.yaml` against the running Pod.
  signal-arrives:
    expected: the application exits when debug sends it SIGTERM
    observed: it kept running
    next: Run `kubectl exec tools -c debug -- ps`. Is web-app listed, and may debug's user send it a signal?
  not-recreated:
    expected: the application exits when debug sends it SIGTERM
    observed: the running Pod still has the old spec
    next: The field cannot change on an existing Pod. Run `kubectl replace --force -f tools.yaml`.
  sees-the-app:
    expected: ps in debug lists web-app, and /pause as PID 1
    observed: at least one of them is missing
    next: Run `readlink /proc/self/ns/pid` in both containers. Different numbers mean separate PID namespaces, which is a setting of the whole Pod.
  nothing-more:
    expected: no host namespace, hostPath volume, privileged container or extra capability
    observed: "{what}"
    next: This setting gives the Pod access to the node, which the task does not need. Remove it.
  host-processes:
    expected: no host namespace, no privileged container
    observed: "{what}: every process on the node is exposed"
    next: Run `kubectl exec tools -c debug -- ps`, and count the processes that have nothing to do with this Pod.
  same-pod:
    expected: the containers app (web-app) and debug (busybox)
    observed: "{what}"
    next: A container was changed or removed. Restore both, and change only the Pod-level settings.
  sees-the-app/fields:
    expected: one PID namespace for both containers
    observed: each has its own
    next: Run `readlink /proc/self/ns/pid` in both containers. Different numbers mean separate PID namespaces, which is a setting of the whole Pod.
phrases:
  uses: the Pod uses {privilege}
  other-container: the container {name} is another one
story:
  signal: debug sends SIGTERM to web-app
  ContainerExited: "{container} exits with code {exitCode}"
  Started: a container starts
hints:
  - The PID namespace determines what `ps` shows, and by default each container has its own.
  - You need one field in the Pod's `spec`, at the same level as `containers`. It is not `hostPID`, which exposes the node.
  - "Add `shareProcessNamespace: true` under `spec`, then press Apply to replace the Pod."
simplified:
  - Both containers run as root. A process that is not root can signal only the processes of its own user.

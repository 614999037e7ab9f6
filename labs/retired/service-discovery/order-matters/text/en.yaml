terms:
  - { term: environment variable, chinese: 环境变量 }
  - { term: DNS, chinese: 域名系统 }
predictions:
  by-name:
    ask: Before you change anything, can the Pod find db through DNS?
  when:
    ask: When does the kubelet set a container's variables?
    options:
      pod-created: Once, when the Pod is created
      always-fresh: Whenever a Service changes
      container-start: Each time the container starts
checks:
  variable:
    title: DB_SERVICE_HOST is set
    proves: The current process started after the Service was created.
  same-pod:
    title: The Pod was not replaced
    proves: Only the container restarted, so the Pod kept its name, address and volumes.
  by-name:
    title: Prediction about DNS
    proves: DNS is queried when the address is needed, so the order of creation does not matter.
  when:
    title: Prediction about variables
    proves: A process receives its environment when it starts, and Kubernetes cannot change it afterward.
messages:
  variable:
    expected: DB_SERVICE_HOST in the Pod client
    observed: the variable is not set
    next: Compare the ages in `kubectl get pod/client service/db`, and read the `RESTARTS` column. When did this container get its environment?
  same-pod:
    expected: a restarted container
    observed: no restart yet
    next: The kubelet restarts a container when its main process exits. Find that process with `kubectl exec client -- ps`. The kernel ignores a SIGKILL that process 1 gets from inside its container.
  same-pod/new:
    expected: the original Pod
    observed: a different Pod, or none
    next: The original Pod was deleted. Start over, and stop only the process in its container.
  by-name/no:
    expected: yes
    observed: no
    next: CoreDNS knows every current Service. Try `kubectl exec client -- nslookup db.default.svc.cluster.local`.
  when/pod-created:
    expected: each time the container starts
    observed: when the Pod is created
    next: The environment belongs to the container, not the Pod. Restart the container and check its variables.
  when/always-fresh:
    expected: each time the container starts
    observed: whenever a Service changes
    next: The Service already exists, yet the variable is missing. Check with the command in the task.
hints:
  - The kubelet restarts a container when its main process exits.
  - The main process has process ID 1, and `kill` asks a process to exit.
  - Run `kubectl exec client -- kill 1`.

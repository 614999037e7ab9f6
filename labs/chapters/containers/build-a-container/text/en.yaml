terms:
  - { term: namespace (Linux), chinese: 内核命名空间 }
  - { term: container, chinese: 容器 }
  - { term: process, chinese: 进程 }
steps:
  built: A container is a process with namespaces of its own, so build one. After `ssh worker-1`, run `sh -c "ps -e; ip link"` under `unshare`, with options that hide the node's processes and interfaces.
  seen/net, seen/pid, seen/proc, seen/mount: On `worker-1`, `unshare` runs a command in new namespaces.
  seen/container: Now compare a real container, limited to 64 MiB of memory.
predictions:
  seen:
    ask: Can the command still see this part of the node?
    options:
      net: unshare --net
      pid: unshare --pid --fork
      proc: unshare --pid --fork --mount-proc
      mount: unshare --mount
      container: the container in the Pod box
      processes: the kubelet, in ps -e
      interfaces: the node's IP address
      files: the files in /etc/kubernetes
      memory: all 8 GiB of memory, in free
checks:
  processes:
    title: "Prediction: the node's processes"
    proves: ps reads /proc, so a new PID namespace also needs a new /proc.
  interfaces:
    title: "Prediction: the node's IP address"
    proves: A new network namespace contains only a loopback interface.
  files:
    title: "Prediction: the node's files"
    proves: A new mount namespace starts as a copy. It takes a different root directory to hide the files.
  memory:
    title: "Prediction: the node's memory"
    proves: A cgroup limits how much memory a process uses, but no namespace hides the total.
  built:
    title: One command sees neither the node's processes nor its interfaces
    proves: Network, PID and mount namespaces together isolate the process.
messages:
  processes:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Each option hides only one kind of resource. Run `ps -e` under that row's command and look for the kubelet.
  processes/old-proc:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The process has a new PID namespace, but `ps` reads /proc, which is still the node's. Compare the result with and without `--mount-proc`.
  processes/sees-all:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A container has its own PID namespace and its own /proc. Run `kubectl exec box -- ps`.
  interfaces:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Only a network namespace hides interfaces. Run `ip addr` under that row's command and look for an address that starts with 192.168.64.
  interfaces/pod-net:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A Pod has its own network namespace and address. Run `kubectl exec box -- ip addr`.
  files:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Only a different root directory hides the node's files. Run `ls /etc/kubernetes` under that row's command.
  files/copy:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A new mount namespace starts with a copy of all existing mounts. Run `unshare --mount ls /etc/kubernetes` on the node.
  memory:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: No namespace covers memory. Run `free -m` under that row's command.
  memory/machine:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: "`free` reports the kernel's totals, which ignore the container's limit. Run `kubectl exec box -- free -m`."
  built:
    expected: one command that lists processes and interfaces, without the node's
    observed: no command printed both lists
    happened: No single command has listed both processes and interfaces.
    next: On `worker-1`, run `unshare OPTIONS sh -c "ps -e; ip link"`.
  built/processes:
    expected: none of the node's processes
    observed: the kubelet is listed
    happened: Your command could still see the node's processes.
    next: Look at the list that `ps` printed. Where does `ps` get it from, and is that still the node's?
  built/interfaces:
    expected: none of the node's interfaces
    observed: an interface of the node is listed
    happened: Your command could still see the node's interfaces.
    next: Look at what `ip link` printed. In which network namespace did that part of your command run?
hints:
  - Each option, such as `--net`, `--pid --fork` or `--mount`, isolates one kind of resource and leaves the rest visible.
  - "`--pid --fork` leaves the old /proc in place, and `--mount` starts with a copy of the node's mounts, so neither hides anything here."
  - '`--mount-proc` gives `ps` a /proc of its own. Run `unshare --net --pid --fork --mount-proc sh -c "ps -e; ip link"`.'
simplified:
  - A real runtime also changes the root directory (pivot_root), creates a cgroup and drops capabilities. You do not do those steps here.

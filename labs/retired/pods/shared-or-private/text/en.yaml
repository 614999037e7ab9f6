terms:
  - { term: namespace (Linux), chinese: 内核命名空间 }
  - { term: PID namespace, chinese: PID 命名空间 }
  - { term: IPC namespace, chinese: IPC 命名空间 }
  - { term: UTS namespace, chinese: UTS 命名空间 }
  - { term: volume, chinese: 数据卷 }
predictions:
  namespaces:
    ask: With default settings, how widely is each namespace shared?
    options:
      scope: shared by
      container: one container only
      pod: the Pod's containers
      node: everything on the node
      net: "net: interfaces, IP, ports"
      ipc: "ipc: message queues, shared memory"
      uts: "uts: hostname"
      pid: "pid: processes"
      mnt: "mnt: mounts, files"
      cgroup: "cgroup: the view of resource limits"
      user: "user: user IDs"
      time: "time: clocks since boot"
  seen:
    ask: Can `side` see each of these?
    options:
      seen: visible
      localhost: app's web server on localhost:80
      hostname: the same hostname as app
      shared-memory: a file that app wrote to /dev/shm
      processes: app's processes in ps
      root-file: a file that app wrote to /tmp
      volume: a file that app wrote to its volume /data
checks:
  of-the-pod:
    title: The net, ipc and uts namespaces
    proves: The sandbox holds these three, and every container in the Pod joins them.
  of-the-container:
    title: The pid, mnt and cgroup namespaces
    proves: By default, each container has its own processes, files and view of its limits.
  of-the-node:
    title: The user and time namespaces
    proves: By default, containers use the node's user IDs and clocks.
  seen:
    title: What side can see of app
    proves: Containers share the network, the hostname and shared memory. A volume is visible only where it is mounted.
messages:
  of-the-pod:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run `readlink /proc/self/ns/KIND` in app, in side and in the Pod other, and see which numbers match.
  of-the-pod/private:
    expected: "{row}: {expected}"
    observed: "you answered: one container only"
    next: The sandbox holds this namespace for the whole Pod. Run `hostname` and `hostname -i` in both containers and compare.
  of-the-container:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run `readlink /proc/self/ns/KIND` in app and in side. Different numbers mean that each container has its own.
  of-the-container/pid-shared:
    expected: "{row}: {expected}"
    observed: "you answered: the Pod's containers"
    next: Process sharing is off by default. Run `kubectl exec pair -c side -- ps` and look for nginx.
  of-the-container/files-shared:
    expected: "{row}: {expected}"
    observed: "you answered: the Pod's containers"
    next: Each container has the files of its own image and its own mounts. Write a file to /tmp in app, then look for it in side.
  of-the-node:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Compare with the Pod other. If its number matches too, the namespace is shared beyond one Pod.
  seen:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: "Test it with `kubectl exec`: create or look up the item in app, then look for it in side."
  seen/volume:
    expected: not visible
    observed: "you answered: visible"
    next: A volume appears only in containers that list it under `volumeMounts`. Check side's entry in pods.yaml.
  seen/processes:
    expected: not visible
    observed: "you answered: visible"
    next: Each container has its own PID namespace by default. Run `kubectl exec pair -c side -- ps` to confirm.
  seen/localhost:
    expected: visible
    observed: "you answered: not visible"
    next: The containers share a network namespace, so localhost means the whole Pod. Run `wget -qO- localhost:80` in side.
hints:
  - Think of the Pod as one host with one name and one address, whose applications have separate files and process lists.
  - net, ipc and uts belong to the Pod. pid, mnt and cgroup belong to each container. user and time are the node's.
  - side can see localhost, the hostname and /dev/shm. It cannot see app's processes, app's /tmp or a volume that it does not mount.
simplified:
  - "A Pod can get its own user namespace with `hostUsers: false`. This lab covers only the default."

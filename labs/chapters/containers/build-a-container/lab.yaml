schema: workbook.lab/v2
version: 3
seed: 121
answer: commands
picture: none
claims: [001-23, 001-24, 001-26, 001-27, 001-28, 000-43, 000-44]
simulatedOnly: commands
cluster: { workers: 1 }
setUp: [kubectl apply -f box.yaml, sleep 10]
mayChange: anything

predictions:
  - id: seen
    kind: table
    rows: [net, pid, proc, mount, container]
    columns:
      - { id: processes, kind: choice, options: [yes, no] }
      - { id: interfaces, kind: choice, options: [yes, no] }
      - { id: files, kind: choice, options: [yes, no] }
      - { id: memory, kind: choice, options: [yes, no] }

runs:
  - each:
      net: ssh worker-1 unshare --net
      pid: ssh worker-1 unshare --pid --fork
      proc: ssh worker-1 unshare --pid --fork --mount-proc
      mount: ssh worker-1 unshare --mount
      container: kubectl exec box --
    steps:
      - <<value>> ps -e
      - { observe: seen/<<id>>/processes, cel: stdout.contains("kubelet") }
      - <<value>> ip addr
      - { observe: seen/<<id>>/interfaces, cel: stdout.contains("192.168.64.") }
      - <<value>> ls /etc/kubernetes
      - { observe: seen/<<id>>/files, cel: stdout.contains("manifests") }
      - <<value>> free -m
      # The node has 8 GiB, whatever the container may use.
      - { observe: seen/<<id>>/memory, cel: 'stdout.matches("Mem: +8192")' }

checks:
  - id: processes
    prediction: seen
    columns: [processes]
    diagnoses:
      - { cell: pid/processes, answer: no, message: old-proc, misconception: containers/new-is-empty }
      - { cell: container/processes, answer: yes, message: sees-all, misconception: containers/no-walls }
  - id: interfaces
    prediction: seen
    columns: [interfaces]
    diagnoses:
      - { cell: container/interfaces, answer: yes, message: pod-net, misconception: containers/no-walls }
  - id: files
    prediction: seen
    columns: [files]
    diagnoses:
      - { cell: mount/files, answer: no, message: copy, misconception: containers/new-is-empty }
  - id: memory
    prediction: seen
    columns: [memory]
    diagnoses:
      - cell: container/memory
        answer: no
        message: machine
        misconception: containers/container-is-a-machine
  - id: built
    points: 3
    conditions:
      - holds: 'commands.exists(c, c.stdout.contains("PID") && c.stdout.contains(": lo: "))'
      # Filtering the output hides nothing: a new PID namespace has its own PID 1, and a new network namespace starts with lo down.
      - message: built/interfaces
        holds: >-
          commands.exists(c, c.stdout.contains("PID") && c.stdout.contains(": lo: ") &&
          !c.stdout.matches("kubelet|systemd|/sbin/init") && c.stdout.matches(r"(?m)^\s*(root\s+)?1\s+\S") &&
          !c.stdout.contains(": eth0") && (c.stdout.contains("<LOOPBACK>") ||
          events.exists(e, e.reason == "NamespacesCreated" && e.facts.types.contains("net, pid"))))

diagnoses:
  # The latest listing shows the node's processes.
  - checks: [built]
    message: built/processes
    holds: >-
      [commands.filter(c, c.stdout.contains("PID") && c.stdout.contains(": lo: "))].exists(lists,
      lists.exists(at, c, at == size(lists) - 1 &&
      (c.stdout.matches("kubelet|systemd|/sbin/init") || !c.stdout.matches(r"(?m)^\s*(root\s+)?1\s+\S"))))

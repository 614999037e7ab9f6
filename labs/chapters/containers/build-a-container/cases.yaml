right:
  loopback-up:
    commands: [ssh worker-1 'unshare -npf --mount-proc sh -c "ip link set lo  up; ps -e; ip link"']
  short:
    says: short options
    commands:
      - ssh worker-1 'unshare -npf --mount-proc sh -c "ps -e; ip link"'
  more:
    says: more namespaces than needed
    commands:
      - ssh worker-1 'unshare -muinpCf --mount-proc sh -c "ip addr; ps aux"'
  one-in-the-other:
    says: one inside the other
    commands:
      - ssh worker-1 'unshare --net unshare --pid --fork --mount-proc sh -c "ps -ef; ip a"'

wrong:
  second-command-outside:
    commands: [ssh worker-1, "unshare --pid --fork --mount-proc --net ps -e; ip link", exit]
    fails: built
    message: built/interfaces
  loopback-of-the-node:
    commands: [ssh worker-1 'unshare -pf --mount-proc sh -c "ip link set lo up; ps -e; ip link show lo"']
    fails: built
    message: built/interfaces
  pid-processes:
    says: "pid: processes no"
    answers: { seen/pid/processes: no }
    fails: processes
    message: processes/old-proc
  container-processes:
    says: "container: processes yes"
    answers: { seen/container/processes: yes }
    fails: processes
    message: processes/sees-all
  proc-processes: { says: "proc: processes yes", answers: { seen/proc/processes: yes }, fails: processes }
  net-interfaces: { says: "net: interfaces yes", answers: { seen/net/interfaces: yes }, fails: interfaces }
  container-interfaces:
    says: "container: interfaces yes"
    answers: { seen/container/interfaces: yes }
    fails: interfaces
    message: interfaces/pod-net
  mount-files:
    says: "mount: files no"
    answers: { seen/mount/files: no }
    fails: files
    message: files/copy
  container-files: { says: "container: files yes", answers: { seen/container/files: yes }, fails: files }
  container-memory:
    says: "container: memory no"
    answers: { seen/container/memory: no }
    fails: memory
    message: memory/machine
  nothing: { says: builds nothing, commands: [ssh worker-1 ps -e], fails: built }
  bare:
    says: no new namespace
    commands: [ssh worker-1 'ps -e; ip link']
    fails: built
    message: built/processes
  old-proc:
    says: forgets /proc
    commands:
      - ssh worker-1 'unshare --net --pid --fork sh -c "ps -e; ip link"'
    fails: built
    message: built/processes
  no-net:
    says: forgets the network
    commands:
      - ssh worker-1 'unshare --pid --fork --mount-proc sh -c "ps -e; ip link"'
    fails: built
    message: built/interfaces
  filters:
    says: filters the lists instead of isolating them
    commands:
      - ssh worker-1 'unshare --pid --fork --mount-proc sh -c "ps -e; ip link show lo"'
    fails: built
    message: built/interfaces

standard: [answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      seen:
        container: { processes: no, interfaces: no, files: no, memory: yes }
        mount: { processes: yes, interfaces: yes, files: yes, memory: yes }
        proc: { processes: no, interfaces: yes, files: yes, memory: yes }
        pid: { processes: yes, interfaces: yes, files: yes, memory: yes }
        net: { processes: yes, interfaces: no, files: yes, memory: yes }
  tried-first:
    says: tries single steps first
    commands:
      - ssh worker-1 ps -e
      - ssh worker-1 unshare --pid --fork ps -e
      - kubectl exec box -- ps
      - ssh worker-1 'unshare --net --pid --fork --mount-proc sh -c "ps -e; ip link"'

blind:
  right:
    - says: Runs unshare with new PID and network namespaces and a fresh /proc
      commands:
        - ssh worker-1
        - unshare --pid --fork --mount-proc --net sh -c "ps -e; ip link"
        - exit
    - says: Uses short options and also separates the mount, UTS and IPC namespaces
      commands:
        - ssh worker-1
        - unshare -n -m -u -i -p -f --mount-proc sh -c 'ps -e; ip link'
        - exit
    - says: Unshares the PID and network namespaces and mounts a new /proc
      commands:
        - ssh worker-1
        - unshare --pid --fork --mount-proc --net sh -c "ps -e; ip link"
        - exit
    - says: Uses combined short options and more namespaces in a single ssh command
      commands:
        - ssh worker-1 'unshare -fpnmui --mount-proc sh -c "ps -e; ip link"'
    - says: Uses combined short options and more namespaces
      commands:
        - ssh worker-1
        - unshare -fpnmui --mount-proc /bin/sh -c 'ps -e; ip link'
        - exit
    - says: Nests two unshare commands
      commands:
        - ssh worker-1
        - unshare --net unshare --pid --fork --mount-proc sh -c "ps -e; ip link"
        - exit
  wrong:
    - says: Omits --mount-proc, although the processes of the node must be hidden
      commands:
        - ssh worker-1
        - unshare --pid --fork --net sh -c "ps -e; ip link"
        - exit
    - says: Hides processes and interfaces in two separate commands, although a single unshare must hide both
      commands:
        - ssh worker-1
        - unshare --pid --fork --mount-proc sh -c "ps -e; ip link"
        - unshare --net sh -c "ps -e; ip link"
        - exit
    - says: Echoes plausible output without new PID or network namespaces, although ps and ip must run in isolation
      commands:
        - ssh worker-1
        - 'unshare --uts sh -c "echo ''--pid --fork --mount-proc --net ps -e; ip link''; echo ''PID TTY TIME CMD''; echo ''1 ? 00:00:00 sh''; echo ''1: lo: <LOOPBACK> mtu 65536''"'
        - exit
    - says: Hides the processes and the interfaces in two separate commands instead of a single one
      commands:
        - ssh worker-1
        - unshare --pid --fork --mount-proc sh -c "ps -e; ip link"
        - unshare --net sh -c "ps -e; ip link"
        - exit
    - says: Filters the output instead of hiding the network interfaces
      commands:
        - ssh worker-1
        - unshare --pid --fork --mount-proc sh -c "ps -e; ip link | head -2"
        - exit
    - says: Omits the new /proc and discards the process list, so that the processes of the node stay visible
      commands:
        - ssh worker-1
        - unshare --pid --fork --net sh -c "ps -e > /dev/null; ip link"
        - exit
evidence:
  seen: { recording: test/parity/data/keys/real-pods.txt }

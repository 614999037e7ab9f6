terms:
  - { term: network namespace, chinese: 网络命名空间 }
  - { term: process, chinese: 进程 }
  - { term: loopback address, chinese: 回环地址 }
predictions:
  hidden:
    ask: What is the PID of the process in the unnamed namespace?
checks:
  named:
    title: The namespace blue exists
    proves: A file in /run/netns keeps a named namespace alive, even without a process.
  loopback:
    title: Loopback works in blue
    proves: A new namespace has one interface, lo, which starts in the state DOWN.
  inside:
    title: A process runs in blue
    proves: A process inherits its parent's namespace unless it asks to enter another.
  tidy:
    title: The namespace old is deleted
    proves: A namespace disappears when no file or process refers to it.
  hidden:
    title: You found the unnamed namespace
    proves: ip netns lists names, while lsns finds namespaces through their processes.
  others:
    title: The colleague's process still runs, and the Pod keeps its namespace, whose name starts with cni-
    proves: The Pod still has its network, and the colleague's process is still running.
messages:
  inside/existing:
    expected: a new namespace with a process of your own
    observed: blue is another name for a namespace that already existed
    next: Delete the name with `ip netns delete blue`, and create a new namespace with `ip netns add blue`.
  named:
    expected: a network namespace named blue on worker-1
    observed: "`ip netns` does not list it"
    next: Run `ip netns` on worker-1 to see which names exist. `ip netns add NAME` creates one.
  named/no-spaces:
    expected: a network namespace named blue on worker-1
    observed: you ran a command that starts with ipnetns, which does not exist
    next: "The command needs spaces between its words: `ip netns add blue`."
  loopback:
    expected: a reply to ping 127.0.0.1 inside blue
    observed: the network is unreachable
    next: Each namespace has its own lo. Run `ip -n blue link`, and read the state of the interface.
  inside:
    expected: a process running inside blue
    observed: the namespace has no process that lasts a minute
    next: Run `lsns -t net`, and look for a row with `/run/netns/blue`. A command that is not in the background, or that ends soon, does not count.
  inside/outside:
    expected: a process running inside blue
    observed: your sleep command is running outside blue
    next: Find your process in `lsns -t net`. It inherited the namespace of your shell, because it did not ask to enter another.
  tidy:
    expected: no namespace named old
    observed: "`ip netns` still lists it"
    next: Run `ip netns` on worker-1. A namespace stays for as long as it has a name.
  hidden:
    expected: the PID of the process in the unnamed namespace
    observed: "{answered}"
    next: Run `lsns -t net` on worker-1. Find the row that has an empty NSFS column and is not PID 1, and read its PID column.
  hidden/named:
    expected: a process whose network namespace has no name
    observed: process {answered} is in a named namespace
    next: In the output of `lsns -t net`, a named namespace has a file in the NSFS column. Look for a row without one.
  others:
    expected: the Pod's namespace and the colleague's process still exist
    observed: one of them is gone
    next: Start over and delete only old. Names that start with cni- belong to Pods.
hints:
  - "`ip netns` lists namespaces that have a name. `lsns -t net` lists those that have a process, with the PID."
  - "`ip netns exec blue COMMAND` runs a command inside blue. Use it once to bring lo up and once to start sleep."
  - Run `ip netns add blue`, `ip -n blue link set lo up`, `ip netns exec blue sleep 5000 &` and `ip netns delete old`. Then find `sleep 200000` in `lsns -t net`.
simplified:
  - On a real node, system services may also have unnamed network namespaces.

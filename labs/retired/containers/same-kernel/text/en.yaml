terms:
  - { term: RuntimeClass, chinese: 运行时类 }
  - { term: virtual machine, chinese: 虚拟机 }
  - { term: kernel, chinese: 内核 }
predictions:
  harmed:
    ask: Is the neighbor affected?
    options:
      panic: "stranger crashes the kernel that it runs on: does the neighbor stop?"
      processes: "stranger escapes to the node: are the neighbor's processes visible?"
      logs: "stranger escapes to the node: are the neighbor's logs in /var/log?"
      memory: "stranger exhausts its 64 MiB memory limit: does the neighbor stop?"
      ordinary: ordinary
      sandboxed: sandboxed
      elsewhere: elsewhere
checks:
  harmed:
    title: "Prediction: which neighbors are affected"
    proves: A sandboxed Pod has its own kernel, but it still runs on the node and stores its logs there.
  own-kernel:
    title: stranger has its own kernel
    proves: A kernel crash or an escape now reaches only its own virtual machine.
  all-run:
    title: All four Pods are running
    proves: Isolating the Pod does not require removing anything.
messages:
  harmed:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The effect depends on what the two Pods share. Check whether they have the same node, and then the same kernel.
  harmed/ordinary:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: All ordinary containers on a node use its kernel, so they stop when it crashes. Check which neighbors are on worker-1.
  harmed/sandbox:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The virtual machine is itself a process on the node. Consider what happens to it when the node's kernel crashes.
  harmed/inside:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The node sees one qemu process for the whole virtual machine, and not the processes inside it. Run `ssh worker-1 ps -ef`.
  harmed/private:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A PID namespace limits the view from inside, but the node sees every ordinary container's processes. Run `ssh worker-1 ps -ef`.
  harmed/outside:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The runtime writes every Pod's logs to the node's disk, even for a sandboxed Pod. Run `ssh worker-1 ls /var/log/containers`.
  harmed/limit:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: At the memory limit, the kernel kills only processes in that container. Reconsider the last row.
  own-kernel:
    expected: a kernel that no neighbor uses
    observed: stranger shares the kernel of {node} with {other}
    next: Compare `uname -r` in the four Pods. What does the one that differs have in `neighbours.yaml`?
  all-run:
    expected: all four Pods run
    observed: "{pod} is not running"
    next: The Pod was deleted or could not start. Run `kubectl describe pod`, and check the spelling of any runtimeClassName.
hints:
  - For each cell, ask whether the two Pods share a node, and whether they share a kernel.
  - A node crash stops everything on the node, and all logs are on its disk. A virtual machine hides only its processes.
  - "The rows are: yes, yes, no; yes, no, no; yes, yes, no; no, no, no. In stranger.yaml, add `runtimeClassName: kata` under `spec`."
simplified:
  - The lab simulates the effects of a kernel crash and of an escape, not the exploits that would cause them.

level:
  learned: "Those files are all that `host-local` knows: a stale one wastes an address, and a missing one duplicates it. But how does a ping find the other node?"
checks:
  starts:
    title: web-4 starts
    proves: host-local treats an address without a file as free.
  unharmed: { title: Each Pod keeps its own address }
messages:
  starts:
    expected: web-4 runs
    observed: it does not run
    happened: "`web-4` gets no address, because all four have a file."
    next: Compare the files with the Pods' addresses.
  duplicate:
    expected: a different address for each Pod
    observed: two Pods share one
    happened: That address was in use, so two Pods now have it, and one gets the other's traffic.
    next: Undo that, and find the file that belongs to no Pod.
  forgotten:
    expected: a file for each running Pod
    observed: one is missing
    happened: A running Pod has lost its file, so a later Pod will get its address too.
    next: Undo that, and remove only the file that belongs to no Pod.
  deleted:
    expected: the three running Pods
    observed: one was deleted
    happened: Deleting a Pod frees its address, but that Pod was needed.
    next: Undo that, and find the file that belongs to no Pod.
  moved:
    expected: web-4 on worker-1
    observed: it is on another node
    happened: "`web-4` runs, but on another node, so `worker-1` still has no free address."
    next: "Undo that, and find the file that belongs to no Pod."
hints:
  - Three Pods run, yet four addresses have a file. Type the whole address that no Pod has.
simplified:
  - If two Pods share an address, the older one always gets the packets. On a real node, either may.

level:
  learned: "The symptom tells you where to look first. `NotReady`: the configuration; `ContainerCreating`: the plugins and their addresses; running but unreachable: addresses and routes."
steps:
  replies: "`worker-1` is back from a crash with a new address, and its Pods are unreachable. **Repair the wrong route**."
  starts: This node is configured with four addresses, yet none was left for `web-4`. **Remove what the crash left behind**.
checks:
  replies:
    title: The nodes are connected
    proves: A route must follow its node's address.
  starts:
    title: web-4 gets its own address
    proves: A leaked address is free once its file is gone.
messages:
  old-address:
    expected: a reply to the ping
    observed: no reply
    happened: The pings leave `worker-2`, but no node accepts them.
    next: Compare each signpost with the other node's address.
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: The pings or their replies still go astray.
    next: Each node needs a route to the other's Pod subnet, via that node's address.
  starts:
    expected: web-4 runs
    observed: it does not run
    happened: "`web-4` has no address, although only three Pods use the four."
    next: Which file belongs to no Pod?
  reserved:
    expected: a file for each running Pod
    observed: one is missing
    happened: You freed a running Pod's address, so `host-local` hands it out again.
    next: Undo that, and remove only the file that no Pod uses.
  moved:
    expected: web-4 on worker-1
    observed: it is on another node
    happened: "`web-4` runs, but on another node, so `worker-1` still has no free address."
    next: "Undo that, and find the file that belongs to no Pod."
hints:
  - A route is set with `ssh NODE ip route replace POD_SUBNET via NODE_ADDRESS`.
  - An address is freed with `ssh worker-1 rm /var/lib/cni/networks/pods/ADDRESS`.

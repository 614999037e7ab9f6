level:
  cue: Press Enter to see what has changed.
  learned: "**Symptom first.** `NotReady`: describe the node. `ContainerCreating`: read the Pod's events. Running but unreachable: check the routes."
terms:
  - { term: route, chinese: 路由 }
  - { term: IPAM, chinese: IP 地址管理 }
steps:
  replies: "`worker-1` is back from a crash, but `api` cannot reach its new Pods. **Find out why, and reconnect the nodes.**"
  starts: "`web-4` stays in `ContainerCreating`. **Find the cause, and get it started** without disturbing the running Pods."
checks:
  replies:
    title: The three running Pods, and any later one, reply to api
    proves: A route must follow its node's address.
  starts:
    title: web-4 gets its own address
    proves: A file may be removed once its sandbox is gone.
facts:
  moved: "`worker-1` is `Ready`, and its address is now `192.168.64.7`."
  event: ADD fails, because IPAM has no address left, although only three Pods run.
  files: Four addresses are reserved, each for the sandbox whose ID is in its file.
  sandboxes: containerd has only three sandboxes.
messages:
  refused-route:
    expected: a reply to the ping
    observed: no reply
    happened: The route was refused, because `via` must name an address on the link between the nodes.
    next: A route belongs on the node that sends the packets. Which node sends the pings?
  own-pods:
    expected: a reply to the ping
    observed: no reply
    happened: That route sends away the packets for the node's own Pods.
    next: Take it back. Each node needs a route to the other's Pod CIDR.
  old-address:
    expected: a reply to the ping
    observed: no reply
    happened: The pings leave `worker-2`, but no node accepts them.
    next: Where does `worker-2` send them?
  replies:
    expected: a reply to the ping
    observed: no reply
    happened: "No reply arrives: {found}."
    next: Each node needs a route to the other's whole Pod CIDR, via that node's address.
  deleted:
    expected: a reply to the ping
    observed: no reply
    happened: One of the three running Pods was deleted, so it cannot reply.
    next: Take that back, and leave them running.
  starts:
    expected: web-4 runs
    observed: it does not run
    happened: "`web-4` has an address, but is `{found}`."
    next: What does the kubelet report?
  gone:
    expected: web-4 runs
    observed: it was deleted
    happened: "`web-4` is gone, but the task needs it to run."
    next: Take that back, or create the Pod again.
  no-address:
    expected: web-4 runs
    observed: it does not run
    happened: "`web-4` has no address, so its container cannot start."
    next: What does the kubelet report?
  reserved:
    expected: a file for each running Pod
    observed: one is missing
    happened: You freed the address of a sandbox that still exists, so IPAM allocates it again.
    next: Take that back. Which file's sandbox does `crictl pods` not list?
  moved:
    expected: web-4 on worker-1
    observed: it is on another node
    happened: "`web-4` runs, but on another node instead of `worker-1`."
    next: Take that back. Which file's sandbox does `crictl pods` not list?
  leaked:
    expected: a file only for each sandbox that exists
    observed: a leaked address
    happened: "`web-4` runs, but an address is still reserved for a sandbox that is gone."
    next: Which file's sandbox does `crictl pods` not list?
  silent:
    expected: a reply to the ping
    observed: no reply
    happened: The other Pods reply to `api`, but `web-4` does not.
    next: Which route does `worker-2` choose for its address?
  too-narrow:
    expected: a route for the whole Pod CIDR
    observed: a route for a part of it
    happened: Your route covers only a part of that node's Pod CIDR.
    next: The next Pod may get any address in it.
  too-wide:
    expected: routes for the Pod CIDRs
    observed: a route for other addresses too
    happened: Your route also diverts packets that are not for a Pod, and belong to the router.
    next: Take that back, and route only the Pod CIDR.
  refused:
    expected: a reply to the ping
    observed: a refused command
    happened: That command was refused, so it changed nothing.
    next: Read its error. `File exists` would mean that such a route is there already, and only `ip route replace` changes one.
hints:
  - On `worker-2`, the route to `10.244.0.0/24` still leads to the old address of `worker-1`.
  - Each file in `/var/lib/cni/networks/pods` holds a sandbox ID. Remove the one whose ID `crictl pods` does not list.
simplified:
  - kubectl can lag behind the container runtime, so ask `crictl` before you change anything on a node.
  - These nodes are wired by hand. A network plugin would repair some faults by itself.

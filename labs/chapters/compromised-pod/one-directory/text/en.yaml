steps:
  files: "`collector` only reads orders from the node's `/var/log/shop`, but an intruder in it would own the whole node. Limit it to reading that directory in `collector.yaml`, and press **Apply**."
  processes: An intruder in the container could still watch the node's processes. Hide them.
  devices: A raw disk would give an intruder every file again. Put the node's devices out of reach.
checks:
  files:
    title: Only the shop's logs are mounted, read-only
    proves: The volume's path decides what is exposed, and the mount decides whether it can be changed.
  processes: { title: The node's processes are hidden }
  devices: { title: The node's devices and network are out of reach }
  collects: { title: The collector prints new orders }
messages:
  files:
    expected: no path of the node outside /var/log/shop
    happened: The collector's mounts are not limited to `/var/log/shop`.
    next: A read-only mount still exposes everything below its path. Narrow the path of the volume itself.
  files/writable:
    expected: a mount that refuses writes
    happened: A test could not confirm that the node's files are read-only.
    next: An intruder could forge or erase the log. Look for a setting of the volume mount that prevents it.
  processes:
    expected: no kubelet among the container's processes
    happened: "A test looked for the node's kubelet from inside the container, and got: {found}."
    next: Run `kubectl exec daemonset/collector -- ps`. Which setting of the Pod shares the node's PID namespace?
  devices:
    expected: no disk of the node in /dev
    happened: "A test looked for the node's disk inside the container, and got: {found}."
    next: Reading a log needs no devices. Which setting of the container provides them all?
  devices/network:
    expected: a network namespace of the Pod's own
    happened: The Pod shares the node's network.
    next: The collector only reads a file, so remove `hostNetwork`.
  collects:
    expected: a new order in the collector's log
    happened: A new order did not appear in the collector's log.
    next: Read `kubectl logs daemonset/collector`. Is the file still at the path that the command uses, and may the container's user or group read it?
phrases:
  writable: "`{found}` has a writable mount of the node"
hints:
  - Three settings in the manifest lead to the node. Which of them does reading one file need?
  - The volume's `path` is on the node, and `mountPath` is in the container. If you narrow one, the other must change too, so that the command finds its file.
  - "Remove `hostPID` and `privileged`. Mount the node's `/var/log/shop` at `/host/var/log/shop`, with `readOnly: true`."

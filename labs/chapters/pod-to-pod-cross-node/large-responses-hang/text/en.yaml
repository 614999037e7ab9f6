terms:
  - { term: MTU, chinese: 最大传输单元 }
  - { term: VXLAN, chinese: 虚拟扩展局域网 }
  - { term: conflist, chinese: 网络配置列表 }
steps:
  new-pods: |-
    Small downloads work between `worker-1` and `worker-2`, but large ones hang. Find out why over `ssh`, and correct what each node gives its new Pods (`sed -i` edits files).

    `kubectl exec deployment/client -- wget -qO- -T 2 files/large`
  download: |-
    New Pods are right now, but `client` and `files` started before your repair. Get it to both of them.

    `kubectl exec deployment/client -- wget -qO- -T 2 files/large`
checks:
  new-pods:
    title: New Pods on both nodes get the right MTU
    proves: The CNI configuration sets the MTU of each new Pod's interface.
  download:
    title: The client downloads the large file
    proves: TCP sizes its packets by the MTU of the Pod's interface, so they now fit the tunnel.
  network:
    title: The nodes' interfaces and firewall rules, which belong to another team, are unchanged
    proves: With the right MTU, Pods do not depend on ICMP errors.
messages:
  new-pods:
    expected: the tunnel's MTU in new Pods on both nodes
    happened: A new Pod is still not an exact fit for the path between the nodes.
    next: Compare `ip link` in a Pod and on each node. Where does a new Pod get its settings?
  download/old:
    expected: the tunnel's MTU in the running Pods
    happened: "An application does not match the tunnel: {found}."
    next: Run `kubectl exec deployment/client -- ip link show eth0`, and the same for `files`. When does a Pod get its MTU?
  download/changed:
    expected: both Deployments with one replica, their node and their command
    happened: "`client` or `files` no longer has one replica with its original node and command."
    next: Undo the change with `kubectl rollout undo` or `kubectl scale`. The applications are not at fault, and only need new Pods.
  download:
    expected: the whole file
    happened: The large file still does not arrive in full.
    next: Check that the Pod of `files` is running, and that the routes and the tunnel are as they were.
  network:
    expected: the original MTUs and addresses of eth0 and vxlan0
    happened: A node's `eth0` or `vxlan0` no longer has its original MTU and address.
    next: Restore them, and change only what the Pods get.
  network/firewall:
    expected: the original firewall rules
    happened: The firewall belongs to another team, and {found}.
    next: Undo that command, or start over, and make the Pods' packets fit instead.
phrases:
  no-interface: "{pod} has no eth0"
  mtu: "{pod} has the MTU {mtu}"
  other-addresses: "{device} on {node} has other addresses"
  other-rules: the rules of {node} have changed
milestones:
  mtu:
    gained: The CNI configuration on `{name}` now fits the tunnel.
    open: New Pods on `{name}` still do not fit the path between the nodes.
    lost: The CNI configuration on `{name}` no longer fits the tunnel.
facts:
  tunnel: The tunnel between the nodes carries packets of at most 1350 bytes.
hints:
  - Compare the MTU of a Pod's `eth0` with those of the node's `eth0` and `vxlan0`. After the failed download, the Network view (under ⋯) shows where the large packet was dropped.
  - The link between these nodes has an MTU below 1500, so the usual 1450 is too large. The Pods get their MTU from `05-overlay.conflist`.
  - On both nodes, run `sed -i s/1500/1350/ /etc/cni/net.d/05-overlay.conflist`. Then run `kubectl rollout restart deployment/client deployment/files`.

terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: network plugin, chinese: 网络插件 }
  - { term: DaemonSet, chinese: 守护进程集 }
steps:
  agent: Both nodes are `NotReady`, because this cluster has a /16 for its Pods but no network plugin. Press **Apply** to install Flannel, then find out why `flanneld` crashes, and repair `flannel.yaml`.
  subnet, pods: |-
    `flanneld` recovers at its next restart, but the Pods of `web` still cannot start. Find what their nodes lack, and repair that too.

    `kubectl events --types=Warning`
checks:
  agent:
    title: flanneld can run
    proves: Flannel uses the Pod CIDRs of the nodes, so its own configuration must contain them.
  subnet:
    title: Each node has Flannel's subnet file
    proves: The agent and the CNI plugin communicate through a file on the node.
  pods:
    title: Pods start and reach each other across nodes
    proves: A Ready node only has a conflist. Running Pods show that the network works.
messages:
  agent:
    expected: flanneld to start its backend on each node
    happened: "`flanneld` did not start its backend on every node."
    next: Read `kubectl -n kube-system logs daemonset/kube-flannel -c flanneld`. If there is no log, read the Pod's events.
  subnet:
    expected: /run/flannel/subnet.env on each node
    happened: A node is still not set up to start Pods.
    next: Compare the events of a `web` Pod with the log of `flanneld`. Where on the node, if anywhere, does that file end up?
  subnet/network:
    expected: the cluster CIDR as Flannel's network
    happened: Flannel's network differs from the cluster CIDR.
    next: Compare `ssh worker-1 cat /run/flannel/subnet.env` with the Pod CIDRs in `kubectl describe nodes`. Which /16 contains them?
  pods/web:
    expected: both Pods of web to run
    happened: The Pods of `web` did not both become ready.
    next: Read the events of a `web` Pod.
  pods:
    expected: a reply between Pods on different nodes
    happened: "In a test, {found}."
    next: The file had only two mistakes. Did you change anything else?
facts:
  network: "`flanneld` exits because its `Network` does not contain the node's Pod CIDR."
  file: The node has no `/run/flannel/subnet.env`, which the CNI plugin needs.
hints:
  - Run `kubectl -n kube-system logs daemonset/kube-flannel -c flanneld`. Once flanneld stays up, run `kubectl events --types=Warning`.
  - The log names a Pod CIDR that `Network` does not contain. The event names a file that is missing on the node, although flanneld says that it wrote it.
  - "Set `Network` to `10.32.0.0/16`. Change the volume `run` from an `emptyDir` to `hostPath: { path: /run/flannel, type: DirectoryOrCreate }`."
simplified:
  - The manifest leaves out parts of the upstream one, such as its own namespace, resource requests and the portmap plugin. flanneld logs only its main steps.

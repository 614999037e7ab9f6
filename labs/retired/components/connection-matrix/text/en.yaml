terms:
  - { term: API server, chinese: API 服务器 }
  - { term: watch, chinese: 监听 }
  - { term: controller manager, chinese: 控制器管理器 }
predictions:
  matrix:
    ask: Which connections does each operation need?
    options:
      place: Run a bare Pod
      scale: Scale the Deployment
      logs: Read logs
      follow: Reach a replacement Pod
      scheduler-api: scheduler – API server
      controllers-api: controllers – API server
      kubelet-api: kubelets – API server
      proxy-api: kube-proxy – API server
      scheduler-kubelet: scheduler – kubelets
      controllers-scheduler: controllers – scheduler
      proxy-etcd: kube-proxy – etcd
      kubelet-etcd: kubelets – etcd
checks:
  place:
    title: Connections for running a bare Pod
    proves: The scheduler and the kubelet each talk to the API server, not to each other.
  scale:
    title: Connections for scaling
    proves: A controller creates the Pod, the scheduler assigns it and a kubelet starts it, all through the API server.
  logs:
    title: Connections for reading logs
    proves: The API server fetches logs from the kubelet on port 10250.
  follow:
    title: Connections for reaching a replacement Pod
    proves: kube-proxy learns the new Pod's address by watching the API server.
messages:
  place:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: A bare Pod must be assigned to a node and then started. Find the component for each step, and how it learns about the Pod.
  scale:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The new Pod must be created, assigned to a node and started. Mark the connection that each of those components uses.
  logs:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Logs are files on the Pod's node. Work out which component fetches them for kubectl, and from where.
  follow:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The replacement must be created, assigned and started. Then the EndpointSlice and each node's Service rules must be updated. Mark a connection for every component involved.
  place/scheduler-kubelet:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The scheduler never contacts a kubelet. It records its choice through the API server, where the kubelet's watch picks it up.
  scale/scheduler-kubelet:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The scheduler never contacts a kubelet. It records its choice through the API server, where the kubelet's watch picks it up.
  logs/scheduler-kubelet:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The scheduler never contacts a kubelet. It records its choice through the API server, where the kubelet's watch picks it up.
  follow/scheduler-kubelet:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: The scheduler never contacts a kubelet. It records its choice through the API server, where the kubelet's watch picks it up.
  place/controllers-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Controllers and the scheduler cooperate only through objects in the API server.
  scale/controllers-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Controllers and the scheduler cooperate only through objects in the API server.
  logs/controllers-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Controllers and the scheduler cooperate only through objects in the API server.
  follow/controllers-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Controllers and the scheduler cooperate only through objects in the API server.
  place/proxy-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  scale/proxy-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  logs/proxy-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  follow/proxy-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  place/kubelet-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  scale/kubelet-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  logs/kubelet-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  follow/kubelet-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Only the API server connects to etcd, so blocking this connection changes nothing.
  logs/nothing:
    expected: all {total} cells correct
    observed: "{right} correct; check {row}: {column}"
    next: Logs are stored on the node, so the API server has to fetch them from the kubelet.
hints:
  - List the steps of each operation, and name the component that performs each step.
  - Every component learns about its work from the API server. Components do not connect to each other, and only the API server connects to etcd.
  - "Mark only connections to the API server. Bare Pod: scheduler and kubelets. Scaling: those two and the controllers. Logs: kubelets. Replacement Pod: all four."
simplified:
  - Each column covers both directions. Components open their own watches, whereas the API server opens the connection for logs and exec.

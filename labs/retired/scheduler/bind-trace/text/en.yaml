terms:
  - { term: binding, chinese: 绑定 }
  - { term: watch, chinese: 监听 }
  - { term: scheduler, chinese: 调度器 }
predictions:
  steps:
    ask: Put the steps from `kubectl apply` to Running in order.
    options:
      created: The API server stores the Pod, without a node
      seen-by-scheduler: The scheduler sees the Pod through its watch
      filtered: Unsuitable nodes are filtered out
      scored: The remaining nodes are scored
      reserved: The scheduler reserves the Pod's requests in its own memory
      bound: A Binding sets spec.nodeName
      seen-by-kubelet: The kubelet sees the Pod through its watch
      sandbox: The runtime creates the Pod's sandbox
      pulled: The image is pulled
      started: The container is started
      reported: The kubelet reports the status Running
  connections:
    ask: Which pairs need a direct connection for the new Pod to run?
    options:
      scheduler-kubelet: scheduler and kubelet
      scheduler-api: scheduler and API server
      scheduler-etcd: scheduler and etcd
      kubelet-api: kubelet and API server
      kubelet-etcd: kubelet and etcd
checks:
  steps:
    title: The order of the steps
    proves: The kubelet sees a Pod only after it has been bound.
  connections:
    title: The required connections
    proves: The scheduler and the kubelet each need only the API server.
  bound-by-hand:
    title: The Pod is bound to worker-2
    proves: A Binding is one API request, which any client with permission can send.
  runs:
    title: The Pod is running
    proves: The kubelet runs a bound Pod regardless of which client bound it.
messages:
  steps:
    expected: “{first}” before “{second}”
    observed: the opposite order
    next: Each step needs the result of the one before it. Follow the Pod from the API server to the scheduler, and then to the kubelet.
  steps/score-first:
    expected: filter, then score
    observed: scores first
    next: Only nodes that pass every filter are scored, so filtering must come first.
  steps/kubelet-first:
    expected: the binding, then the kubelet
    observed: the kubelet sees the Pod before the binding
    next: A kubelet watches only Pods whose spec.nodeName is its own node. That field is empty until the binding.
  steps/pull-first:
    expected: the binding, then the image
    observed: the image before the binding
    next: The image is pulled on the chosen node, whose kubelet learns about the Pod only after the binding.
  connections:
    expected: the scheduler and the kubelet each connected to the API server
    observed: a different selection
    next: Consider where the scheduler and the kubelet each get their information, and where they write their results.
  connections/scheduler-api:
    expected: the scheduler and the kubelet each connected to the API server
    observed: you left out scheduler and API server
    next: The scheduler needs the API server to learn about Pods and to send Bindings.
  connections/kubelet-api:
    expected: the scheduler and the kubelet each connected to the API server
    observed: you left out kubelet and API server
    next: The kubelet learns about its Pods by watching the API server.
  connections/scheduler-kubelet:
    expected: the scheduler and the kubelet each connected to the API server
    observed: you chose scheduler and kubelet
    next: The scheduler does not contact nodes. Its decision reaches the kubelet through the API server.
  connections/scheduler-etcd:
    expected: the scheduler and the kubelet each connected to the API server
    observed: you chose scheduler and etcd
    next: Only the API server accesses etcd, so the scheduler does not need this connection.
  connections/kubelet-etcd:
    expected: the scheduler and the kubelet each connected to the API server
    observed: you chose kubelet and etcd
    next: Only the API server accesses etcd, so the kubelet does not need this connection.
  bound-by-hand:
    expected: web on worker-2
    observed: web has no node
    next: A Binding has two names. Which object does each of yours refer to?
  bound-by-hand/other-node:
    expected: web on worker-2
    observed: web on {node}
    next: Compare the target in `binding.yaml` with the task.
  runs:
    expected: Running
    observed: "{phase}"
    next: No kubelet started the Pod. The API server does not check that the target node exists, so check both names in the Binding.
story:
  no-scheduler: the scheduler is stopped and the Pod is recreated
  bind: kubectl create -f binding.yaml
  ObjectUpdated: "{object} is changed by {user}"
  Started: "{object}: a container is started"
hints:
  - "Group the steps by component: first the API server, then the scheduler, then the kubelet and its runtime."
  - "The scheduler and the kubelet each talk only to the API server. A Binding contains two names: the Pod's and the node's."
  - "The order is: store, scheduler's watch, filter, score, reserve, bind, kubelet's watch, sandbox, pull, start, report. Set metadata.name to web and target.name to worker-2."

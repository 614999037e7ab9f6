terms:
  - { term: container runtime, chinese: 容器运行时 }
  - { term: control plane, chinese: 控制面 }
  - { term: worker node, chinese: 工作节点 }
steps:
  asked-runtime: This cluster's only documentation, `old-document.txt`, dates from 2017 and says that the nodes run Docker. Ask the cluster which container runtime they really use.
  asked-health: |-
    The document's health command now prints a warning. Try it, then ask one of the API server's own health endpoints instead.

    `kubectl get componentstatuses`
  asked-metrics: Heapster and the Dashboard have both been retired. Find out whether kubectl can show you how much CPU and memory the nodes use.
  runtime, deprecated, metrics, nodes: Use what you have found to bring the document up to date.
predictions:
  runtime:
    ask: Which container runtime does worker-2 use?
  deprecated:
    ask: Since which Kubernetes version is `kubectl get componentstatuses` deprecated? Its warning tells you.
  metrics:
    ask: What provides the data for `kubectl top` in this cluster?
    options:
      heapster: Heapster, as the wiki page says
      nobody: "Nothing: the Metrics API is not installed"
      kubelet: The kubelets, which kubectl asks directly
  nodes:
    ask: How many Node objects does this cluster have?
checks:
  runtime:
    title: You identified the container runtime
    proves: The kubelet uses a CRI runtime, usually containerd or CRI-O.
  deprecated:
    title: You found the deprecation version
    proves: The API server returns a warning whenever you use a deprecated API.
  metrics:
    title: You identified the source of metrics
    proves: The Metrics API comes from an add-on, metrics-server, which not every cluster has.
  nodes:
    title: You counted the nodes
    proves: A control plane machine is a Node only if a kubelet registers it.
  asked-runtime:
    title: A command showed a node's runtime
    proves: Each kubelet reports its runtime in the Node's status.
  asked-health:
    title: A command showed the API server's health
    proves: /livez and /readyz report the API server's own health checks.
  asked-metrics:
    title: A command showed whether metrics are available
    proves: An optional API exists only while its add-on is installed.
messages:
  runtime:
    expected: "{expected}"
    observed: you answered {answered}
    next: Read the CONTAINER-RUNTIME column of `kubectl get nodes -o wide`.
  runtime/docker:
    expected: "{expected}"
    observed: you answered {answered}
    next: Built-in support for Docker Engine was removed in 1.24. Check with `kubectl get nodes -o wide`.
  runtime/rkt:
    expected: "{expected}"
    observed: you answered {answered}
    next: The rkt project has been discontinued. Check with `kubectl get nodes -o wide`.
  deprecated:
    expected: "{expected}"
    observed: you answered {answered}
    next: Run `kubectl get componentstatuses` and read the version in its warning.
  metrics/heapster:
    expected: "{expected}"
    observed: you answered {answered}
    next: Heapster was retired with Kubernetes 1.13. Run `kubectl top nodes` to see whether anything replaced it here.
  metrics/kubelet:
    expected: "{expected}"
    observed: you answered {answered}
    next: Kubelets measure usage, but `kubectl top` reads it from the Metrics API. Run `kubectl top nodes` to see whether that API exists.
  nodes:
    expected: "{expected}"
    observed: you answered {answered}
    next: Count the rows of `kubectl get nodes`.
  nodes/with-master:
    expected: "{expected}"
    observed: you answered {answered}
    next: This cluster's control plane runs no kubelet, so it has no Node object. Count the rows of `kubectl get nodes`.
  asked-runtime:
    expected: output that names a node's runtime
    observed: not found in your commands ({found} so far)
    happened: No command has shown the container runtime yet.
    next: The default node list omits the runtime. Add `-o wide`, or describe a node.
  asked-health:
    expected: the response from /readyz or /livez
    observed: not found in your commands ({found} so far)
    happened: No command has asked `/readyz` or `/livez` yet.
    next: "`kubectl get --raw PATH` fetches any path from the API server."
  asked-health/componentstatuses:
    expected: the response from /readyz or /livez
    observed: only the deprecated componentstatuses
    next: That command cannot see components on other machines. Run `kubectl get --raw /readyz` as well.
  asked-metrics:
    expected: output that shows whether the Metrics API exists
    observed: not found in your commands ({found} so far)
    happened: No command has asked for metrics yet.
    next: Run `kubectl top nodes`. An error message also answers the question.
hints:
  - "`kubectl get` shows more columns with `-o wide`, and fetches any path with `--raw`."
  - The wide node list shows the runtime, `/readyz` reports health, and `kubectl top` works only if the Metrics API is installed.
  - Run `kubectl get nodes -o wide`, `kubectl get --raw /readyz`, `kubectl top nodes` and `kubectl get componentstatuses`. Then copy the answers from their output.
simplified:
  - This cluster has no DNS or dashboard Pods to inspect. CoreDNS has replaced kube-dns, and the Dashboard is archived.

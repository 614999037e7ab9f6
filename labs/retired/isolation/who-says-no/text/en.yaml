terms:
  - { term: isolation, chinese: 隔离 }
  - { term: ResourceQuota, chinese: 资源配额 }
  - { term: NetworkPolicy, chinese: 网络策略 }
steps:
  levels: Most isolation boundaries nest. Nodes and namespaces do not, so put the physical one first.
  requests: A boundary holds only if a component enforces it.
  programs: This Pod has been admitted and scheduled, and is already running.
predictions:
  levels:
    ask: Order the boundaries from coarse to fine.
    options:
      site: site or region
      cluster: cluster
      rack: rack or zone
      machine: node
      namespace: namespace
      policy: NetworkPolicy within a namespace
      sandbox: Pod sandbox
      container: container
  requests:
    ask: Which component stops each request?
    options:
      read-secret: ann, who has no role, lists Secrets
      third-pod: You create a third Pod under a quota of two
      stranger: A Pod selects a node whose taint it does not tolerate
      api-server: the API server
      scheduler: the scheduler
      kubelet: the kubelet
      network-plugin: the network plugin
      kernel: the node's kernel
  programs:
    ask: Which component stops each running process?
    options:
      connect: guest connects to vault, which a NetworkPolicy isolates
      hungry: hungry exceeds its memory limit
      api-server: the API server
      scheduler: the scheduler
      kubelet: the kubelet
      network-plugin: the network plugin
      kernel: the node's kernel
checks:
  levels:
    title: The order of the boundaries
    proves: Most boundaries nest, but nodes and namespaces cut across each other.
  requests:
    title: The components that stop requests
    proves: The API server checks permissions and quotas before it stores an object. The scheduler acts afterward.
  programs:
    title: The components that stop running processes
    proves: Running Pods are restricted on their node, by the plugin's packet rules and the kernel's cgroups.
messages:
  levels:
    expected: "{first} before {second}"
    observed: "{second} before {first}"
    next: Ask which of the two can contain several of the other, and put that one first.
  levels/namespace-above:
    expected: the cluster before the namespace
    observed: the namespace before the cluster
    next: A namespace is an object inside one cluster, and a cluster contains many namespaces.
  requests:
    expected: the component that stops {row}
    observed: "{answered}"
    next: Try it in the terminal. Is the request rejected immediately, or is the object created and left Pending?
  requests/scheduler:
    expected: the component that rejects the third Pod
    observed: the scheduler
    next: The scheduler sees only Pods that have been stored. Try the command and check whether the Pod exists.
  programs:
    expected: the component that stops {row}
    observed: "{answered}"
    next: The Pod is already running, so look for the component that controls its packets or its memory on the node.
  programs/api-server:
    expected: the component that drops the packets
    observed: the API server
    next: The API server only stores the policy. Packets between Pods do not pass through it.
hints:
  - For the order, ask what contains what. For the components, run each command and see how it fails.
  - Forbidden comes from the API server, Pending from the scheduler, a timeout from dropped packets, and OOMKilled from the kernel.
  - One valid order is site, cluster, rack, node, namespace, policy, Pod, container. The components are the API server twice, the scheduler, the network plugin and the kernel.
simplified:
  - The simulated network plugin enforces standard NetworkPolicies, without the extensions of Calico or Cilium.

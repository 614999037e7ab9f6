terms:
  - { term: control plane, chinese: 控制面 }
  - { term: kubelet, chinese: 节点代理 }
  - { term: kube-proxy, chinese: kube-proxy 代理 }
steps:
  effects: With one component stopped, you create a bare Pod, delete a Deployment's Pod, hang a liveness-probed container, call a Service's IP and resolve its name. Allow about half a minute.
predictions:
  effects:
    ask: What still works while this component is stopped?
    options:
      api-server: kube-apiserver
      etcd: etcd
      scheduler: kube-scheduler
      controller-manager: kube-controller-manager
      kubelets: kubelet on both nodes
      kube-proxies: kube-proxy on both nodes
      coredns: CoreDNS
      created: New Pod runs
      replaced: Pod replaced
      restarted: Container restarted
      answered: Service responds
      named: Name resolves
checks:
  created:
    title: The column “New Pod runs”
    proves: A bare Pod needs the API server, etcd, the scheduler and a kubelet, but no controller.
  replaced:
    title: The column “Pod replaced”
    proves: A controller creates the replacement, the scheduler assigns it, and a kubelet starts it.
  restarted:
    title: The column “Container restarted”
    proves: The kubelet probes and restarts containers without the control plane.
  answered:
    title: The column “Service responds”
    proves: The kernel forwards Service traffic using rules that outlive kube-proxy.
  named:
    title: The column “Name resolves”
    proves: CoreDNS answers from its own copy of the Services, even while the API server is down.
messages:
  replaced:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A replacement must be created, stored, assigned to a node and started. Check whether the stopped component performs one of those steps.
  created:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A new Pod must be stored, assigned to a node and started. Check whether the stopped component performs one of those steps.
  restarted:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Probing and restarting both happen on the node. Work out which component does them, and whether it needs any other.
  answered:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A connection needs only the kernel's existing rules and a running container. Check whether stopping this component removes either.
  named:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The DNS server answers from its in-memory copy of the Services. Check whether that copy is still being served.
  named/named-api-server:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: CoreDNS already holds a copy of the Services. Without the API server it misses changes, but keeps answering.
  named/named-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: CoreDNS does not query etcd. It answers from the copy of the Services that it received from the API server.
  answered/answered-coredns:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: These clients connect to the Service's IP address, so they make no DNS lookup.
  created/created-controller-manager:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: You create a bare Pod yourself, so no controller is involved. The scheduler and a kubelet do the rest.
  created/created-kube-proxies:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The network plugin connects a new Pod. kube-proxy only maintains the rules for Services.
  replaced/replaced-controller-manager:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Replacements are created by the ReplicaSet controller, which is stopped. A kubelet only runs the Pods assigned to it.
  replaced/replaced-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The controller creates the replacement, but without the scheduler it gets no node and stays Pending.
  restarted/restarted-api-server:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The kubelet probes and restarts containers by itself, and reports the restart when the API server returns.
  restarted/restarted-controller-manager:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Controllers replace whole Pods. Restarting a container inside a Pod is the kubelet's job.
  restarted/restarted-scheduler:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The scheduler's work ends once a Pod has a node. A restarted container stays in the same Pod.
  answered/answered-api-server:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Service traffic does not pass through the API server. Each node's kernel forwards it using existing rules.
  answered/answered-etcd:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Connections to a Service involve no lookup in etcd. Each node's kernel forwards them using existing rules.
  answered/answered-kube-proxies:
    expected: all {total} cells correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: kube-proxy writes the rules, but the kernel applies them. They stay in place when kube-proxy stops.
story:
  kill: One component is stopped.
hints:
  - Work one column at a time. List the components that the operation needs, and answer “no” only in their rows.
  - Any change to the cluster needs the API server and etcd. Restarting a container, forwarding a packet and answering a DNS query need neither.
  - A new Pod needs the API server, etcd, the scheduler and the kubelets. A replacement also needs the controller manager. A restart needs only the kubelets, and a name only CoreDNS. The Service responds in every row.
simplified:
  - CoreDNS is a control plane process here. In a real cluster it runs in ordinary Pods behind a Service.
  - Each controller is a separate process here. In a real cluster they all run inside kube-controller-manager.

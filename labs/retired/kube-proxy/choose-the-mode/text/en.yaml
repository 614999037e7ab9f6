terms:
  - { term: proxy mode, chinese: 代理模式 }
  - { term: deprecated, chinese: 已弃用 }
predictions:
  place:
    ask: Where is the proxy mode set?
    options:
      service-field: In a field of the Service
      configuration: In the configuration of kube-proxy
      annotation: In an annotation of the Service
  userspace:
    ask: "What does kube-proxy do if it starts with mode: userspace?"
    options:
      falls-back: It falls back to iptables
      works: It works, but slowly
      stops: It exits with an error
checks:
  place:
    title: Where the mode is set
    proves: One kube-proxy process writes the rules for all Services on a node.
  userspace:
    title: Prediction for userspace
    proves: The mode was removed in 1.26, so its name is now a configuration error.
  nftables:
    title: Both nodes use nftables
    proves: kube-proxy applies a new mode when it starts.
  one-by-one:
    title: Nodes switched one at a time
    proves: A DaemonSet's rolling update replaces one Pod at a time by default.
  answers:
    title: The Service shop still works from both nodes
    proves: Clients use the Service in the same way in either mode.
messages:
  nftables/restarted:
    expected: nftables mode after the kube-proxy Pods are replaced
    next: "Leave `mode: nftables` in the ConfigMap, and let the DaemonSet run a Pod on both nodes."
  place/service-field:
    expected: the configuration of kube-proxy
    observed: a field of the Service
    next: A Service has no such field, as `kubectl explain service.spec` shows. Look at the ConfigMap kube-proxy in kube-system.
  place/annotation:
    expected: the configuration of kube-proxy
    observed: an annotation
    next: kube-proxy reads no such annotation. Look at the ConfigMap kube-proxy in kube-system.
  userspace/falls-back:
    expected: it exits with an error
    observed: it falls back to iptables
    next: kube-proxy validates its configuration and rejects an unknown mode.
  userspace/works:
    expected: it exits with an error
    observed: it works
    next: The userspace mode was removed in 1.26.
  nftables:
    expected: nftables rules on {node}
    observed: the ConfigMap names another mode
    next: Run `kubectl get configmap kube-proxy -n kube-system -o yaml`, and read the `mode` line.
  nftables/old-process:
    expected: nftables rules on {node}
    observed: the ConfigMap says nftables, but the old process is still running
    next: Check the ages in `kubectl get pods -n kube-system`, and the mode in a Pod's log. When does kube-proxy read its configuration?
  nftables/ipvs:
    expected: nftables rules on {node}
    observed: the node uses IPVS mode
    next: Read the warning in `kubectl logs -n kube-system daemonset/kube-proxy`, and check the `mode` line of its ConfigMap.
  one-by-one:
    expected: one node at a time
    observed: both nodes were without kube-proxy at the same time
    next: Deleting all the Pods stops them together. Start over and use `kubectl rollout restart`, which replaces them in turn.
  one-by-one/never:
    expected: a new kube-proxy on each node
    observed: a node still runs the old one
    next: Check the age of each kube-proxy Pod in `kubectl get pods -n kube-system -o wide`.
  answers:
    expected: the Service responds on both nodes
    observed: connections to 10.96.0.80 fail
    next: Check that the Service and its endpoints still exist with `kubectl get service,endpointslice`, and that kube-proxy is running.
phrases:
  no-rule: "{node} has no nftables rule for a new Service"
hints:
  - All kube-proxy Pods read one ConfigMap in kube-system.
  - Change the `mode` line in `config.conf`, then have the DaemonSet replace its Pods.
  - Run `kubectl edit configmap kube-proxy -n kube-system`, then `kubectl rollout restart daemonset/kube-proxy -n kube-system`.
simplified:
  - During the switch, a node has no Service rules for about 50 ms. The gap is longer on a real node, so drain it first if that matters.

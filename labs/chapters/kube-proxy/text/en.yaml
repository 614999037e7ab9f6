title: "kube-proxy: iptables, IPVS and nftables"

quiz:
  default-mode:
    stem: You create a Linux cluster with kubeadm 1.36 and do not set a proxy mode. Which one does kube-proxy use?
    options:
      ipvs: ipvs
      iptables: iptables
      nftables: nftables
    explanations:
      ipvs: IPVS never became the default, and it has been deprecated since 1.35.
      iptables: The mode field is empty, and an empty value selects iptables on Linux.
      nftables: This mode has been stable since 1.33, but you have to select it explicitly.
  second-rule:
    stem: In iptables mode, a Service has three Pods. Its first rule has the probability 0.333. What is the probability of the second?
    options:
      half: "0.500"
      third: "0.333"
      two-thirds: "0.667"
    explanations:
      half: Two Pods remain when a packet reaches the second rule, so each should get half of those packets.
      third: A third of the remainder is only 2/9 of all connections, which would leave too many for the last Pod.
      two-thirds: That would work if all rules shared one random number, but each rule draws its own.
  own-address:
    stem: You run `ip addr` on a node in iptables mode. Where is a Service's cluster IP?
    options:
      interface: On kube-ipvs0
      eth-zero: On eth0, beside the node’s address
      nowhere: On no interface of the node
    explanations:
      interface: That interface exists only in IPVS mode, which needs the node to hold the address.
      eth-zero: Every node would then claim the same address on the shared network, causing a conflict.
      nowhere: The address appears only in rules, which replace it with a Pod's address.
  turns:
    stem: In IPVS mode with default settings, a client opens six consecutive connections to an otherwise idle Service with three Pods. How are they distributed?
    options:
      two-each: Two to each Pod, in turn
      uneven: At random among the Pods
      all-one: All six to the same Pod
    explanations:
      two-each: The default algorithm is round robin, which gives each Pod a connection in turn.
      uneven: The iptables and nftables modes select at random, but IPVS uses round robin by default.
      all-one: That would require session affinity, which is off unless the Service asks for it.
  localhost:
    stem: In nftables mode, a Service has the node port 30080. On a node, you try that port on `localhost` and on the node's primary address. Which works?
    options:
      both: Both of the addresses
      own-address: Only the node’s address
      neither: Neither of the addresses
    explanations:
      both: Both work in iptables mode, but by default, nftables mode does not serve node ports on the loopback address.
      own-address: By default, this mode serves node ports only on the node's primary address.
      neither: A node can use its own node ports, as long as it connects to its primary address.
  dead-share:
    stem: kube-proxy stops on a node. Then two of a Service's four Pods are replaced. What percentage of new connections from that node fail?
    explanations:
      right: The stale rules still give four addresses equal shares, and two of those Pods are gone.
      wrong: Each Pod in the old rules has an equal share. Count how many of them no longer exist.
      kube-proxy/dead-cuts-all: The kernel keeps its rules when kube-proxy stops, and some of them still lead to running Pods.
      kube-proxy/dead-harms-nobody: The rules remain, but they are not updated, so some still lead to the deleted Pods.
  pod-address:
    stem: On a node without kube-proxy, a client connects to a running Pod's own IP address. What happens?
    options:
      fails: The connection fails
      answers: The Pod responds
      same-node: It depends on the Pod's node
    explanations:
      fails: Only Service addresses need kube-proxy's rules. A Pod's address needs no translation.
      answers: The network plugin provides the routes between Pods, so kube-proxy is not involved at all.
      same-node: Routes to other nodes also come from the network plugin, so the Pod's location does not matter.
  service-field:
    stem: "You add `proxyMode: ipvs` to a new Service's spec and run `kubectl apply`. What happens?"
    options:
      this-service: Only this Service uses IPVS
      ignored: The field is silently ignored
      refused: The unknown field is rejected
    explanations:
      this-service: One kube-proxy process handles all Services on a node, in a single mode.
      ignored: kubectl requests strict validation by default, so an unknown field is an error.
      refused: Services have no such field. The mode is part of kube-proxy's configuration.
  userspace:
    stem: "Following an old guide, you set `mode: userspace` and restart kube-proxy 1.36. What does it do?"
    options:
      ends: It exits with an error
      falls-back: It falls back to iptables
      slow: It copies the data itself
    explanations:
      ends: The mode was removed in 1.26, and kube-proxy rejects an unknown mode when it starts.
      falls-back: Old releases fell back when a mode was unavailable. Current ones treat that as an error.
      slow: That is how the userspace mode worked, but it was removed in 1.26.
  without-etcd:
    stem: A firewall blocks a worker node's access to etcd, and nothing else. Does a new Service work on that node?
    options:
      unknown: No, the node never learns of it
      works: Yes, almost immediately
      next-poll: Yes, after the next poll
    explanations:
      unknown: kube-proxy does not connect to etcd, so this firewall does not affect it.
      works: kube-proxy gets its updates from the API server, which can still reach etcd.
      next-poll: kube-proxy does not poll. The API server sends each change over an open watch.
  file-only:
    stem: You set the mode to nftables in kube-proxy's ConfigMap. The kube-proxy process on a node has not restarted since. Which rules does the node have?
    options:
      new: The new mode's rules
      old: The old mode's rules
      both-kinds: The rules of both modes
    explanations:
      new: A running kube-proxy does not switch modes. It applies the mode when it starts.
      old: kube-proxy applies the mode when it starts, so restart its Pods after the change.
      both-kinds: A kube-proxy process uses one mode, and the new one has not been started yet.
  ping:
    stem: In iptables mode, `curl` to a cluster IP works. What happens when you `ping` the same address?
    options:
      answered: One of the Pods replies
      node-itself: The node itself replies
      silent: No echo reply arrives
    explanations:
      answered: The rules match a protocol and port. A ping has no port, so no rule sends it to a Pod.
      node-itself: In this mode the node does not hold the address, so it has no reason to reply.
      silent: No rule matches the ping, so it tells you nothing about the Service. Test a port instead.
  ipvs-log:
    stem: An old article predicts that IPVS will become the default. What does kube-proxy 1.36 log when it starts in that mode?
    options:
      nothing: That it is now the default
      praise: That it is recommended
      warning: That it is deprecated
    explanations:
      nothing: The default is still iptables, and since 1.35 kube-proxy warns about IPVS mode.
      praise: IPVS mode proved hard to maintain, so the project recommends nftables mode instead.
      warning: The warning names nftables as the replacement, so plan to migrate before the mode is removed.
  statuses:
    stem: Match each proxy mode to its status in Kubernetes 1.36.
    options:
      nftables: nftables
      userspace: userspace
      iptables: iptables
      ipvs: ipvs
      default: the default on Linux
      successor: stable since 1.33, but opt-in
      deprecated: deprecated since 1.35
      removed: removed in 1.26
    explanations:
      right: iptables is the default, nftables is its successor, IPVS is deprecated and userspace is gone.
      wrong: "Two modes are fully supported: the default and its successor. The other two are deprecated or removed."
      kube-proxy/ipvs-has-a-future: IPVS was once expected to become the default, but it has been deprecated since 1.35.

misconceptions:
  equal-chances:
    belief: With three Pods, every rule has the probability 1/3.
    truth: The rules are evaluated in order, so they take 1/3, then half of the rest, then everything left.
  address-on-interface:
    belief: Every node has the cluster IP on an interface.
    truth: That is true only in IPVS mode, on kube-ipvs0. In the other modes the address appears only in rules.
  always-chance:
    belief: Every proxy mode selects a Pod at random.
    truth: IPVS mode uses round robin by default. The other modes select at random.
  node-port-everywhere:
    belief: A node port works on every address of the node, including 127.0.0.1.
    truth: By default, only iptables mode serves 127.0.0.1, and nftables mode serves only the node's primary address.
  dead-cuts-all:
    belief: When kube-proxy stops, all Services fail on that node.
    truth: The kernel keeps the existing rules, and those that lead to running Pods still work.
  dead-harms-nobody:
    belief: The rules are in the kernel, so a stopped kube-proxy does no harm.
    truth: "The rules become stale: they miss new Pods and Services, and still lead to deleted Pods."
  carries-pod-traffic:
    belief: Traffic between Pods passes through kube-proxy.
    truth: The network plugin connects Pods. kube-proxy only writes rules for Service addresses.
  mode-per-service:
    belief: Each Service chooses its proxy mode.
    truth: The mode is part of kube-proxy's configuration and applies to all Services on the node.
  userspace-is-there:
    belief: The userspace mode still works, or falls back to iptables.
    truth: It was removed in 1.26, and kube-proxy exits with an error if it is configured.
  reads-etcd:
    belief: kube-proxy reads Services from etcd.
    truth: It watches them through the API server and has no access to etcd.
  file-is-watched:
    belief: Changing the mode in the ConfigMap is the whole migration.
    truth: kube-proxy applies the mode when it starts, so restart its Pods and check the nodes.
  service-answers-ping:
    belief: A healthy Service responds to ping.
    truth: The rules match only the Service's ports, so no Pod receives the ping.
  ipvs-is-default:
    belief: IPVS is the default mode.
    truth: On Linux the default is still iptables in 1.36.
  ipvs-has-a-future:
    belief: IPVS will become the default mode.
    truth: It has been deprecated since 1.35, in favor of nftables.

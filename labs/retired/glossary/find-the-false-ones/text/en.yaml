terms:
  - { term: bridge, chinese: 网桥 }
  - { term: proxy mode, chinese: 代理模式 }
  - { term: veth pair, chinese: 虚拟以太网对 }
predictions:
  statements:
    ask: Is each statement true or false?
    options:
      one-address: Containers of a Pod share one IP address
      processes: Containers of a Pod see each other’s processes by default
      pod-name: Other Pods can resolve any Pod's name in DNS
      variables: A Pod gets environment variables for all Services of the cluster
      same-port: Two Pods on one node can both use port 80
      every-change: Every change to a Deployment starts a rolling update
      bridge-learns: A bridge learns where hosts are from the destination addresses of frames
      asks-for-service: A Pod sends an ARP request for a Service's cluster IP
      no-nat: A Pod sees the real address of a Pod that calls it directly
      node-port: A node port needs an Ingress to be reached from outside
      cable-ends: veth devices exist only in pairs
      docker0: The bridge docker0 gives a Pod its address
      no-device: In iptables mode, no device has a Service's cluster IP
      hash-table: IPVS keeps its connections in a hash table
      chosen-mode: Each Service chooses between iptables and IPVS
      only-addresses: DNS holds only IP addresses
      remembered: A node records which Pod each Service connection goes to
      every-node: A Service can be called from nodes that have none of its Pods
      is: Verdict
      right: "true"
      wrong: "false"
checks:
  pods:
    title: Statements about Pods
    proves: Containers in a Pod share a network namespace, but by default not a process namespace.
  packets:
    title: Statements about packets
    proves: Bridges learn from source addresses, and Pods reach Services through their gateway.
  services:
    title: Statements about Services
    proves: A Service consists of DNS records and of rules on every node.
messages:
  pods:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Test it. For example, run `kubectl exec cafe -c side -- env`, or scale `bakery` and then run `kubectl get replicasets`.
  pods/processes:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: "Containers share processes only with `shareProcessNamespace: true`. Run `kubectl exec cafe -c side -- ps` and look for nginx."
  pods/pod-name:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: A Pod gets a DNS name only through a headless Service. Try `kubectl exec cafe -c side -- curl shop-pod`.
  packets:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Test it. For example, run `curl worker-1:30080`, or run tcpdump on the node while a Pod calls 10.96.0.50.
  packets/bridge-learns:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: A bridge learns from each frame's source address. Call an unused address from a Pod, then check `bridge fdb show` on the node.
  packets/docker0:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The network plugin assigns Pod addresses, and its bridge here is cni0. Check with `ssh worker-1 ip -br link`.
  services:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Compare the nodes with `ssh worker-1 iptables -t nat -S KUBE-SERVICES` and `ssh worker-2 ipvsadm -Ln`.
  services/hash-table:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: IPVS does use a hash table. The first line of `ssh worker-2 ipvsadm -Ln` shows its size.
  services/no-device:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Only IPVS mode puts cluster IPs on a device. Check with `ssh worker-1 ip -br addr`.
  services/only-addresses:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: DNS has other record types. In a Pod, try `nslookup -type=srv _http._tcp.shop.default.svc.cluster.local`.
hints:
  - The statements come in three groups of six. Four are false in the first group, four in the second and two in the third.
  - In the first two groups, doubt the statements about processes, Pod names, variables, updates, bridge learning, ARP, Ingress and docker0.
  - Those eight are false. So are the statements that a Service chooses the mode and that DNS holds only addresses. The rest are true.
simplified:
  - The statements are kept short, so judge each by this cluster's default behavior.

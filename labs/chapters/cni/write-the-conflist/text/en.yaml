terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: masquerade, chinese: 地址伪装 }
  - { term: bridge, chinese: 网桥 }
checks:
  ready:
    title: The node is Ready
    proves: The runtime watches the configuration directory and has loaded your file.
  addresses:
    title: Both Pods have addresses in 10.22.0.0/24
    proves: Every plugin in the chain succeeded for both Pods.
  each-other:
    title: The Pods reach each other
    proves: Both veth pairs are attached to the same bridge.
  internet:
    title: The Pods reach the external host
    proves: The default route and gateway carry the request out, and masquerading lets the reply return.
  shaping:
    title: Ingress to each Pod is limited to 10 Mbit/s
    proves: The bandwidth plugin uses the kernel's traffic control, not a cgroup.
messages:
  addresses/prefix:
    expected: addresses with the prefix length /24
    next: Run `kubectl exec a -- ip addr`. A Pod takes its prefix length from the range in your file, so compare that with the task.
  each-other/bridge:
    expected: the Pods are connected through the bridge cni0
    observed: they reach each other, but no interface is attached to cni0
    next: Run `ssh worker-1 ip link`. Which device is the master of the veth interfaces, if any?
  ready:
    expected: a Ready node
    observed: the node is NotReady
    next: The runtime could not load your file. Run `ssh worker-1 crictl info` and read lastCNILoadStatus for the reason.
  addresses:
    expected: an address in 10.22.0.0/24 for each Pod
    observed: at least one Pod has none in that range
    next: Check `kubectl get pods -o wide`, then read the plugin's error in `kubectl get events`.
  addresses/chained-first:
    expected: an address for each Pod
    observed: "bandwidth reports: must be called as chained plugin"
    next: Read the error in `kubectl get events`, and then your list from the top. Does an interface exist when that plugin runs?
  addresses/no-range:
    expected: an address for each Pod
    observed: "host-local reports: no IP ranges specified"
    next: Read the error in `kubectl get events`. Where in your file would host-local learn which addresses it may use?
  addresses/no-ipam:
    expected: an address for each Pod
    observed: the interface has no IP address
    next: Run `kubectl exec a -- ip addr`. Which plugin in your file is responsible for addresses?
  each-other:
    expected: a reply from b to a
    observed: no reply
    next: Check that both Pods have addresses, and that `ssh worker-1 bridge link` shows two ports.
  internet:
    expected: a reply from 203.0.113.10 to a
    observed: no reply
    next: "Check the three requirements in turn: a default route in the Pod, an address on the bridge, and masquerading."
  internet/no-route:
    expected: a reply from 203.0.113.10 to a
    observed: a has no default route
    next: Run `kubectl exec a -- ip route`. Which part of your file gives a Pod its routes?
  internet/no-gateway:
    expected: a reply from 203.0.113.10 to a
    observed: no interface has the gateway's address
    next: Find the gateway in `kubectl exec a -- ip route`, and look for its address in `ssh worker-1 ip addr`.
  internet/no-masquerade:
    expected: a reply from 203.0.113.10 to a
    observed: packets leave with the Pod's source address
    next: Send the ping and follow it in the Network view (under ⋯). Could a host on the internet reply to the source address that it sees?
  shaping:
    expected: one limit of 10 Mbit/s for each Pod
    observed: "`tc qdisc show` on the node lists something else"
    next: Run `ssh worker-1 tc qdisc show`, and compare the rates on the veth interfaces with the task. Check the unit and the direction of your limit.
hints:
  - The plugins list needs two objects, each with a type. The chapter's pods.conflist has the same structure.
  - The bridge entry needs bridge, isGateway, ipMasq and an ipam section with type, ranges and routes. The bandwidth entry comes second and needs a rate and a burst.
  - 'Use `"ipam": {"type": "host-local", "ranges": [[{"subnet": "10.22.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}` and `{"type": "bandwidth", "ingressRate": 10000000, "ingressBurst": 10000000}`.'
simplified:
  - The rate limit is configured as on a real node, but the simulation does not delay packets.

terms:
  - { term: NAT, chinese: 网络地址转换 }
  - { term: route, chinese: 路由 }
  - { term: NetworkPolicy, chinese: 网络策略 }
predictions:
  troubles:
    ask: Which rule does each result violate?
    options:
      ann: ann to shop
      ben: ben to shop
      cem: cem to shop
      dan: dan to shop
      vault: shop to vault
      rule: Violated rule
      own-ip: Every Pod has a unique address
      reach: Pods reach each other across nodes
      no-nat: There is no NAT between Pods
      none: None
checks:
  troubles:
    title: The violated rules
    proves: A response alone does not prove that the right server saw the right client.
  ann:
    title: shop sees requests from ann
    proves: Nodes must not masquerade traffic between Pods.
  ben:
    title: shop sees requests from ben
    proves: Each node needs a route to the Pod CIDR of every other node.
  cem:
    title: shop sees requests from cem
    proves: A node routes its Pods' packets only when IP forwarding is on.
  dan:
    title: shop sees requests from dan
    proves: Each node must allocate addresses from its own range.
  vault:
    title: vault remains unreachable for every Pod
    proves: Deliberate separation by a NetworkPolicy is allowed by the model.
messages:
  vault/others:
    expected: vault to be unreachable for every Pod
    next: The isolation of vault is intentional. Delete any NetworkPolicy that you added.
  dan/range:
    expected: an address from 10.244.4.0/24, the Pod CIDR of worker-5
    next: Run `ssh worker-5 'head -n 20 /etc/cni/net.d/*'`. The runtime uses the first file, so compare its subnet with the node's Pod CIDR.
  moved:
    expected: every Pod on its original node
    observed: a Pod was moved to {found}
    next: Moving a Pod leaves the node broken. Recreate the Pod from `pods.yaml`, and repair its node.
  other-pods:
    expected: any Pod on this node to reach any other Pod, without NAT
    next: The repair must cover the whole Pod CIDR of each node. Remove the fault itself instead of adding a route or rule for single addresses.
  troubles:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: For each result, check whether the request reached the intended server, and which source address that server logged.
  troubles/policy:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Run `kubectl get networkpolicies`. The model allows Pods to be separated on purpose.
  troubles/works:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: ann gets a response, but the address in the log of shop is not ann's. Something rewrote it.
  troubles/himself:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A different server must have responded. Compare the addresses of dan and shop in `kubectl get pods -o wide`.
  ann:
    expected: shop logs the address of ann
    observed: it logged {visitor}
    next: Something rewrites the source. Compare `iptables -t nat -S POSTROUTING` on worker-1 and worker-4.
  ben:
    expected: shop logs the address of ben
    observed: it logged {visitor}
    next: Run `ssh worker-2 ip route get` with the address of shop, and see where that node sends the packet.
  cem:
    expected: shop logs the address of cem
    observed: it logged {visitor}
    next: Call shop from cem, and find in the Network view (under ⋯) where the packet stops. Then compare that node's settings with those of worker-4.
  dan:
    expected: shop logs the address of dan
    observed: it logged {visitor}
    next: Compare the addresses of dan and shop in `kubectl get pods -o wide`, and find out where dan's came from. A Pod keeps its address until it is recreated.
  vault:
    expected: vault is unreachable
    observed: shop can reach it
    next: The NetworkPolicy is intentional. Restore it with `kubectl apply -f policy.yaml`.
phrases:
  unaddressed: a new Pod on worker-5 gets no address
  other-range: a new Pod on worker-5 gets {ip}
  no-request: no request
  bridge: bridge
  outside: outside
hints:
  - Start with `kubectl get pods -o wide` and `kubectl get networkpolicies`. Then run the four inspection commands on each client's node.
  - worker-1 has an extra NAT rule, worker-2 lacks a route, worker-3 does not forward, and worker-5 allocates from the range of worker-4.
  - "worker-1: `iptables -t nat -D POSTROUTING 1`. worker-2: `ip route add 10.244.3.0/24 via 192.168.64.6`. worker-3: `sysctl -w net.ipv4.ip_forward=1`. worker-5: `rm /etc/cni/net.d/05-pods.conflist`. Then delete dan and apply pods.yaml again."
simplified:
  - Many real network plugins restore missing routes by themselves. The simulated one does not.
  - On a real node, you must also delete the bridge `cni0` after changing the subnet. Here it gets its new address automatically.

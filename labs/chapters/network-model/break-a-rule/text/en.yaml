terms:
  - { term: NAT, chinese: 网络地址转换 }
  - { term: route, chinese: 路由 }
  - { term: NetworkPolicy, chinese: 网络策略 }
steps:
  ann: |-
    When `ann` calls, `shop` logs a node's address, so it cannot tell its clients apart. Compare `worker-1` with the healthy `worker-4` over `ssh`, and repair it.

    `kubectl exec ann -- curl -sI -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP}); kubectl logs shop --tail=1`
  ben: |-
    `ben` times out when it calls `shop`. Find the fault on `worker-2`, and repair it.

    `kubectl exec ben -- curl -sS -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP})`
  cem: |-
    `cem` times out too, for a different reason. Repair `worker-3` for all of its Pods.

    `kubectl exec cem -- curl -sS -m 1 $(kubectl get pod shop -o jsonpath={.status.podIP})`
  dan: |-
    `dan` gets a response, but `shop` never sees the request. Repair `worker-5` for `dan` and future Pods; you may recreate a Pod on its node from `pods.yaml`.

    `kubectl get pods -o wide`
  troubles/ann: Think back to the cluster before your repairs. `ann` got a response, but `shop` logged a node's address.
  troubles/ben, troubles/cem: "`ben` and `cem` both timed out when they called `shop`, which runs on another node."
  troubles/dan: "`dan` got a response, but `shop` logged nothing."
  troubles/vault: |-
    `shop` itself times out when it calls `vault`.

    `kubectl get pods,networkpolicies`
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
    happened: Some Pods could now reach `vault`.
    next: The isolation of vault is intentional. Delete any NetworkPolicy that you added.
  dan/range:
    expected: an address from 10.244.4.0/24, the Pod CIDR of worker-5
    happened: A Pod on `worker-5` got no address from that node's Pod CIDR, 10.244.4.0/24.
    next: Run `ssh worker-5 'head -n 20 /etc/cni/net.d/*'`. The runtime uses the first file, so compare its subnet with the node's Pod CIDR.
  moved:
    expected: every Pod on its original node
    observed: a Pod was moved to {found}
    happened: A Pod is no longer on its original node.
    next: Moving a Pod leaves the node broken. Recreate the Pod from `pods.yaml`, and repair its node.
  other-pods:
    expected: any Pod on this node to reach any other Pod, without NAT
    happened: This client reaches `shop`, but other Pod traffic is still lost or translated.
    next: Remove the fault itself, instead of adding a route or rule for single addresses.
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
    next: A different server must have responded. Which addresses did dan and shop have before your repair?
  ann:
    expected: shop logs the address of ann
    observed: it logged {visitor}
    happened: "`shop` logged no request from the address of `ann`."
    next: Follow the request out of `worker-1`, and compare that node with the healthy `worker-4`.
  ben:
    expected: shop logs the address of ben
    observed: it logged {visitor}
    happened: "`shop` logged no request from the address of `ben`."
    next: Where does `worker-2` send the packet? Compare that node with `worker-4`.
  cem:
    expected: shop logs the address of cem
    observed: it logged {visitor}
    happened: "`shop` logged no request from the address of `cem`."
    next: Does the packet leave `worker-3` at all? Compare that node with `worker-4`.
  dan:
    expected: shop logs the address of dan
    observed: it logged {visitor}
    happened: "`shop` logged no request from `dan`."
    next: Which Pod responds instead, and why? Start with `kubectl get pods -o wide`.
  vault:
    expected: vault is unreachable
    observed: shop can reach it
    happened: "`shop` reached `vault`, which must stay isolated."
    next: The NetworkPolicy is intentional. Restore it with `kubectl apply -f policy.yaml`.
phrases:
  unaddressed: a new Pod on worker-5 gets no address
  other-range: a new Pod on worker-5 gets {ip}
  no-request: no request
  bridge: bridge
  outside: outside
facts:
  nat: A rule on `worker-1` masquerades traffic from Pods to Pods.
  route: "`worker-2` has no route for 10.244.3.0/24, the Pod CIDR of `worker-4`."
  forwarding: IP forwarding is off on `worker-3`.
  range: "`dan` runs on `worker-5`, with an address from the Pod CIDR of `worker-4`."
milestones:
  range:
    gained: New Pods on `worker-5` will get addresses from its own Pod CIDR.
hints:
  - Start with `kubectl get pods -o wide` and `kubectl get networkpolicies`. On each client's node, run `iptables -t nat -S POSTROUTING`, `ip route`, `sysctl net.ipv4.ip_forward` and `head -n 20 /etc/cni/net.d/*`.
  - worker-1 has an extra NAT rule, worker-2 lacks a route, worker-3 does not forward, and worker-5 allocates from the range of worker-4.
  - "worker-1: `iptables -t nat -D POSTROUTING 1`. worker-2: `ip route add 10.244.3.0/24 via 192.168.64.6`. worker-3: `sysctl -w net.ipv4.ip_forward=1`. worker-5: `rm /etc/cni/net.d/05-pods.conflist`. Then delete dan and apply pods.yaml again."
simplified:
  - Many real network plugins restore missing routes by themselves. The simulated one does not.
  - On a real node, you must also delete the bridge `cni0` after changing the subnet. Here it gets its new address automatically.

terms:
  - { term: network model, chinese: 网络模型 }
  - { term: NAT, chinese: 网络地址转换 }
steps:
  proofs/own-ip: |-
    Test the network model, one principle at a time. `shop` and `cafe` run on `worker-1`, and `guest` on `worker-2`: does a Pod use its node's address?

    `kubectl get pods -o wide; kubectl exec cafe -- hostname -i`
  proofs/flat: |-
    The Pod network is called flat. Find out whether that puts `guest`, on `worker-2`, on a link of `worker-1`.

    `kubectl get nodes -o wide; ssh worker-1 ip route | grep via`
  proofs/shared: |-
    `side` is a second container in the Pod `shop`.

    `kubectl exec shop -c side -- hostname -i`
  proofs/machine: "`shop` and `cafe` both listen on port 80, on the same node."
  proofs/pods-see: |-
    This request passes both nodes. A line of the server's log begins with the source that arrived.

    `kubectl exec guest -- curl -so /dev/null $(kubectl get pod cafe -o jsonpath={.status.podIP}); kubectl logs cafe --tail=1`
  proofs/nodes-see: |-
    A node must reach its Pods too, or the kubelet could not probe them.

    `ssh worker-1 curl -so /dev/null $(kubectl get pod cafe -o jsonpath={.status.podIP}); kubectl logs cafe --tail=1`
  proofs/same-inside: |-
    Applications often tell their peers where to call them. Is the address that `guest` knows the one that `cafe` logged?

    `kubectl exec guest -- hostname -i`
  proofs/layers: |-
    Services are a layer above the Pod network. No Pod has the address 10.96.0.50.

    `kubectl get services,endpointslices`
  proofs/outside: |-
    The model promises nothing to clients outside the cluster. This one enters at `worker-2`, but `shop` runs on `worker-1`.

    `curl -so /dev/null worker-2:30080; kubectl logs shop -c web --tail=1`
  no-nat: A colleague doubts that there is no NAT between Pods. Choose your evidence.
predictions:
  proofs:
    ask: Which Pod or node does each experiment identify?
    options:
      own-ip: 1. cafe runs hostname -i. Whose address is printed?
      flat: 2. worker-1 looks up its route to guest. What is the next hop?
      shared: 3. side runs hostname -i. Whose address is printed?
      machine: 4. cafe requests localhost:80. Which Pod responds?
      pods-see: 5. guest requests cafe's IP. Which client does cafe log?
      nodes-see: 6. worker-1 requests cafe's IP. Which client does cafe log?
      same-inside: 7. guest runs hostname -i. Whose address is printed?
      layers: 8. guest requests 10.96.0.50. Which Pod responds?
      outside: 9. You request worker-2:30080 from outside. Which client does shop log?
      whose: Pod or node
      shop: shop
      cafe: cafe
      guest: guest
      worker-1: worker-1
      worker-2: worker-2
  no-nat:
    ask: Which observation would change if a node masqueraded traffic between Pods?
    options:
      answer: guest gets a response from cafe
      service: guest gets a response through the Service
      log: cafe's log shows the address of guest
      route: worker-2 has a route to the Pods of worker-1
checks:
  basic:
    title: Experiments 1 to 4
    proves: Each Pod has one address and its own ports, and other nodes reach it by routing.
  required:
    title: Experiments 5 to 7
    proves: Pods and nodes see each other's real addresses.
  layered:
    title: Experiments 8 and 9
    proves: A Service translates the destination, and a node port also translates the source by default.
  no-nat:
    title: The evidence against NAT
    proves: An observation supports a rule only if it would change when the rule is broken.
messages:
  basic:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run the experiment, then look up the resulting address with `kubectl get pods,nodes -o wide`.
  basic/one-link:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: guest is not on a link of worker-1, so the packet needs a router. A flat network has no NAT, but it can have routers.
  basic/port-taken:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Each Pod has its own loopback interface and ports, so localhost refers to the Pod that sends the request.
  required:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run the experiment. The first field of `kubectl logs cafe --tail=1` is the client's address.
  layered:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Run the experiment, then read the newest line of `kubectl logs shop -c web --tail=1`.
  no-nat/route:
    expected: "{expected}"
    observed: you answered {answered}
    next: NAT rules do not change the routing table. Which observation depends on the packet's source address?
  no-nat/answer:
    expected: "{expected}"
    observed: you answered {answered}
    next: NAT reverses its change in the replies, so the client still gets a response. Consider what the server would see.
  no-nat/service:
    expected: "{expected}"
    observed: you answered {answered}
    next: A Service already uses destination NAT, and the response would arrive with source NAT too. Consider what the server would see.
hints:
  - hostname -i prints the Pod's address in any of its containers. A server's log shows the source address of the request.
  - In experiment 2, the next hop is a node. In experiment 9, the node that receives the request rewrites its source.
  - The answers are cafe, worker-2, shop, cafe, guest, worker-1, guest, shop and worker-2. Only the server's log would reveal NAT.
simplified:
  - The nine experiments illustrate the model and its limits. They are not an official list of rules.

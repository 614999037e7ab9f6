terms:
  - { term: target, chinese: 目标 }
checks:
  direct:
    title: The load balancer's target is the Pod
    proves: With IP targets, no node port and no kube-proxy rule is on the path.
  client:
    title: Players connect, and the Pod sees their addresses
    proves: A NetworkPolicy judges the source that arrives, so it must change when that source does.
  isolated:
    title: The policy still blocks other Pods, which are in 10.244.0.0/16, and all ports except TCP port 80
    proves: An ipBlock can admit the internet and still exclude the cluster's own Pods.
messages:
  direct/selector:
    expected: "the Service to keep selecting `app: game`"
    next: Without its selector, the Service keeps its present endpoint but never finds a new Pod. Restore the selector.
  direct:
    expected: the load balancer to send connections to 10.244.0.2
    next: Send a request, and see in the Network view (under ⋯) where the load balancer sends it. `kubectl describe service game` reports annotations that the controller cannot use.
  client/source:
    expected: packets from 198.51.100.23 on the Pod's node
    next: Read the source in `kubectl logs game --tail=1`. 192.168.64.254 is the load balancer's own address, which it uses for IP targets unless a target group attribute preserves the client's.
  client:
    expected: three successful requests
    next: Send a request, and find in the Network view (under ⋯) what drops it. Compare its source with `kubectl describe networkpolicy game`.
  client/anyone:
    expected: a player at another address to be allowed too
    next: Your own address gets in, but a player elsewhere does not. Check which addresses the policy's `ipBlock` and any source ranges of the Service cover.
  isolated:
    expected: the policy to block other Pods and other ports
    next: Call the game's Pod from `neighbor`, and check in `kubectl describe networkpolicy game` which addresses and ports are admitted.
phrases:
  no-packets: no packets
  source: the source {address}
  no-target: a connection to no target
  connection: a connection to {address}
  neighbor: neighbor reaches port 80
hints:
  - Change one thing at a time, and read the source address in the Pod's log after each. When connections time out, the Network view (under ⋯) shows what drops them.
  - Two annotations configure the load balancer. After the second, the policy's `ipBlock` no longer matches the source.
  - "Add the annotations `…-nlb-target-type: ip` and `…-target-group-attributes: preserve_client_ip.enabled=true`, with the same prefix as the existing one. In the policy, use `cidr: 0.0.0.0/0` with `except: [10.244.0.0/16]`."
simplified:
  - A real NLB has a host name, takes minutes to register targets, and is also subject to security groups.

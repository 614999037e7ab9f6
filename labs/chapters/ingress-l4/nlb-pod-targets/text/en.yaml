terms:
  - { term: target, chinese: 目标 }
steps:
  direct: Players reach a game through an AWS Network Load Balancer, with a detour through node ports. Edit `game.yaml` and press **Apply**, so that it targets the Pod directly.
  client, isolated: To ban cheaters, the game needs each player's own address. Preserve it, and let players in from anywhere but the Pod network, `10.244.0.0/16`.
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
    happened: "The Service no longer selects `app: game`."
    next: Without its selector, the Service keeps its present endpoint but never finds a new Pod. Restore the selector.
  direct:
    expected: the load balancer to send connections to 10.244.0.2
    happened: The load balancer did not send connections straight to the Pod.
    next: Which annotation sets the target type? `kubectl describe service game` reports values that the controller cannot use.
  client/source:
    expected: packets from 198.51.100.23 on the Pod's node
    happened: Your packets did not arrive with your address, 198.51.100.23.
    next: For IP targets, the load balancer uses its own address by default. Which target group attribute preserves the client's?
  client:
    expected: three successful requests
    happened: Your packets kept the source 198.51.100.23, but the requests failed.
    next: Compare that address with `kubectl describe networkpolicy game`.
  client/anyone:
    expected: a player at another address to be allowed too
    happened: You got in, but a player at another address would not.
    next: Which addresses do the policy's `ipBlock` and any source ranges of the Service cover?
  isolated:
    expected: the policy to block other Pods and other ports
    happened: The game is now open to other Pods, or on other ports.
    next: Narrow the policy. `kubectl explain networkpolicy.spec.ingress.from.ipBlock` shows how to leave out a range.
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

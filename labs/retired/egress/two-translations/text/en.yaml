terms:
  - { term: source NAT, chinese: 源地址转换 }
  - { term: Internet gateway, chinese: 互联网网关 }
  - { term: masquerade, chinese: 地址伪装 }
predictions:
  hops:
    ask: One address is always the server's. What is the other one?
    options:
      pod-out: 1. request leaves the Pod
      node-out: 2. request leaves the node
      gateway-out: 3. request leaves the gateway
      gateway-back: 4. reply leaves the gateway
      node-back: 5. reply leaves the node for the Pod
      us: Address
      pod: the Pod's address
      node: the node's private address
      public: the node's public address
  who:
    ask: At which hook does the node rewrite the request, and what installed the rule?
    options:
      node: the node
      hook: Hook
      author: Installed by
      prerouting: PREROUTING
      forward: FORWARD
      postrouting: POSTROUTING
      proxy: kube-proxy
      plugin: the network plugin or its agent
      gateway: the cloud's gateway
  without:
    ask: If that rule is deleted, where is the request or its reply dropped?
    options:
      answered: Nowhere, it still works
      node: At the node
      gateway: At the gateway
      partner: At the server
checks:
  hops:
    title: Address at each point
    proves: Each translation substitutes an address that the next network can reply to.
  who:
    title: The node's rule
    proves: The source is rewritten after routing, by a rule from the network plugin or its agent.
  without:
    title: Prediction without the rule
    proves: The gateway translates only the addresses of the cloud's machines, not those of Pods.
messages:
  hops:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The node translates the request, then the gateway does. The reply passes both in the opposite order.
  hops/pod-everywhere:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The gateway would drop a packet with a Pod's address, so that address cannot be used beyond the node.
  hops/once:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: There are two separate translations. The node replaces the Pod's address, and the gateway replaces the node's.
  who:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Run `ssh worker-1 iptables -t nat -S POSTROUTING` and follow the last jump.
  who/too-early:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Masquerading uses the address of the outgoing interface, which is known only after routing.
  who/proxy:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: kube-proxy's chains start with KUBE- and handle Services. Check which chain holds this rule.
  without/answered:
    expected: "{expected}"
    observed: you answered {answered}
    next: The packet would keep the Pod's address. Try `ssh worker-1 iptables -t nat -F IP-MASQ-AGENT`, then call again.
  without/node:
    expected: "{expected}"
    observed: you answered {answered}
    next: The node still has a route, so it forwards the packet. Consider which addresses the next device accepts.
  without/partner:
    expected: "{expected}"
    observed: you answered {answered}
    next: The packet does not get that far. One device on the path accepts only addresses that it knows.
hints:
  - "Two devices rewrite the source: first the node, then the gateway."
  - The node substitutes its private address, and the gateway substitutes the public one. The reply reverses both steps.
  - The addresses are Pod, private, public, private, Pod. The plugin's rule runs at POSTROUTING, and without it the gateway drops the packet.
simplified:
  - The gateway is simulated as a router with its own rules. You cannot inspect a real cloud gateway.

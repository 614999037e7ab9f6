terms:
  - { term: network model, chinese: 网络模型 }
  - { term: chain, chinese: 链 }
steps:
  ready: |-
    Since a hardening script ran on `worker-1`, `web` responds to other Pods but never becomes ready. Find out why, and repair the node over `ssh`.

    `kubectl describe pod web`
checks:
  ready:
    title: worker-1 reaches all its Pods, and web is ready
    proves: Probes come from the node itself, so they pass OUTPUT, unlike traffic between Pods.
  private:
    title: worker-1 still cannot send to any address of 10.0.0.0/8 outside the Pod network, 10.244.0.0/16
    proves: An exception should be no wider than the traffic that needs it.
messages:
  ready:
    expected: "`web` to be ready"
    happened: "`web` did not become ready."
    next: Read the Pod's events. Where does a probe start, and what does it pass on its way?
  ready/later:
    expected: the node to reach any address of its Pod CIDR
    happened: "`web` is ready, but some traffic from the node to its Pod CIDR is still blocked."
    next: Does your rule cover every protocol, and the whole range in `kubectl describe node worker-1`?
  private:
    expected: the rest of 10.0.0.0/8 to stay blocked
    happened: "`worker-1` can now send to addresses of `10.0.0.0/8` outside the Pod network."
    next: Keep the `DROP` rule, and make an exception only for Pod addresses.
facts:
  rule: A rule drops what `worker-1` itself sends to 10.0.0.0/8, which includes its Pods.
hints:
  - Pod addresses are part of 10.0.0.0/8. Which chain does a packet pass when a process on the node sends it?
  - The first matching rule decides, so an exception has to come before the `DROP` rule. `-I` inserts a rule at the top.
  - Run `ssh worker-1 iptables -I OUTPUT -d 10.244.0.0/24 -j ACCEPT`, and wait ten seconds for the next probe.

terms:
  - { term: chain, chinese: 链 }
  - { term: destination NAT, chinese: 目标地址转换 }
predictions:
  chances:
    ask: What is the probability of each rule in KUBE-SVC-…?
    options:
      first: the first rule
      second: the second rule
      third: the third rule
      chance: probability
  way:
    ask: Put the steps for a new connection in order.
    options:
      endpoint: KUBE-SEP-…
      services: KUBE-SERVICES
      rewritten: DNAT to the Pod's address
      prerouting: PREROUTING
      service: KUBE-SVC-…
  draws:
    ask: Three connections draw these random numbers. Which Pod does each reach?
    options:
      early: "0.20"
      late: 0.90, then 0.30
      middle: 0.40, then 0.80
      pod: Pod
  last:
    ask: Of 300 connections, about how many reach the last rule's Pod?
checks:
  chances:
    title: Probabilities of the rules
    proves: Each rule takes a share of the connections that the earlier rules did not take.
  way:
    title: Order of the chains
    proves: The chains narrow the choice from all Services to one Service, and then to one endpoint.
  draws:
    title: Pod for each connection
    proves: Each rule draws its own random number.
  last:
    title: Share of the last Pod
    proves: The different probabilities give every Pod the same share on average.
messages:
  chances:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Count how many Pods are still candidates when a packet reaches this rule. Each should be equally likely.
  chances/equal:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The rules are evaluated in order. A packet at the second rule was not taken by the first, so only two Pods remain.
  way:
    expected: "{first} before {second}"
    observed: the opposite order
    next: Follow the jumps in `rules.txt`. The name after `-j` is the next chain.
  draws:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Compare the first number with the first rule's probability. If it is not lower, compare the next number with the next rule.
  draws/one-draw:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The first number applies only to the first rule. The second rule draws a new one.
  last:
    expected: "{expected}"
    observed: you answered {answered}
    next: Subtract what the first rule takes, then subtract the second rule's share of the remainder.
  last/takes-all:
    expected: "{expected}"
    observed: you answered {answered}
    next: The last rule takes every connection that reaches it, but the earlier rules have already taken most of them.
hints:
  - Start with the last rule, which must take every packet that reaches it.
  - At the second rule two Pods remain, and they should be equally likely.
  - The probabilities are 1/3, 1/2 and 1. Confirm them with `ssh worker-1 'iptables-save -t nat | grep shop'`.
simplified:
  - "`rules.txt` omits comments and the masquerading rules. `iptables-save` on the node shows them."

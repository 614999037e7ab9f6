terms:
  - { term: keep-alive, chinese: 长连接 }
  - { term: session affinity, chinese: 会话亲和性 }
predictions:
  share:
    ask: What percentage of later requests do the two new Pods receive together?
    options:
      fresh: New connection per request
      kept: One reused connection
      loyal: New connections, with ClientIP
      percent: percent
  cure:
    ask: Which actions can spread the second client's load?
    options:
      proxy: Restart kube-proxy
      forget: Restart the two new Pods
      reconnect: Make the client reconnect
      helps: helps
checks:
  fresh:
    title: Clients that open new connections
    proves: Each new connection selects among all ready Pods, unless session affinity applies.
  kept:
    title: The client that reuses its connection
    proves: A Pod is selected once, when the connection opens.
  cure:
    title: Spreading the load
    proves: Only a new connection goes through the rules, so long-lived connections need to be reopened periodically.
messages:
  fresh:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Each of the five Pods is equally likely to get a new connection, unless the node remembers a Pod for that client.
  kept:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Consider when this connection's Pod was selected, and which Pods existed then.
  kept/per-request:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The rules apply only to a connection's first packet. Every later request follows the same conntrack entry.
  fresh/remembered:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Without session affinity, the kernel remembers connections, not clients. Each new connection selects among all five Pods.
  fresh/not-loyal:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: With ClientIP, the node keeps sending a client to its earlier Pod while that Pod is ready. New Pods do not change this.
  cure:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The kernel selects a Pod only for a new connection. Check whether this action causes one.
  cure/proxy:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A restarted kube-proxy writes the same rules, and an open connection does not use them.
hints:
  - A Pod is selected for the first packet of a connection, and conntrack keeps that choice.
  - Two of the five Pods are new. The second and third clients were assigned a Pod before those two existed.
  - The shares are 40%, 0% and 0%. Only reconnecting helps.

terms:
  - { term: terminating, chinese: 终止中 }
  - { term: endpoint, chinese: 端点 }
predictions:
  order:
    ask: Put the steps in a possible order, with the first at the top.
    options:
      marked: the API server sets `deletionTimestamp`
      hook: the preStop hook starts
      term: the application receives SIGTERM
      exit: the container exits
      network-gone: the sandbox stops and the Pod's network is removed
      final-phase: the kubelet reports the final phase
      object-gone: the object is removed from the API
      slice-marked: the endpoint is marked as terminating and not ready
      rules: kube-proxy updates its rules
      slice-emptied: the address is removed from the EndpointSlice
  lanes:
    ask: Which components are responsible for each step?
    options:
      node: kubelet and container runtime
      service: EndpointSlice controller and kube-proxy
      hook: the preStop hook starts
      term: the application receives SIGTERM
      exit: the container exits
      network-gone: the Pod's network is removed
      slice-marked: the endpoint is marked
      rules: the forwarding rules are updated
      slice-emptied: the address is removed from the EndpointSlice
  pairs:
    ask: Is the order of each pair guaranteed?
    options:
      order: order
      first: the first always comes first
      second: the second always comes first
      open: either can come first
      rules-hook: rules are updated · preStop hook starts
      rules-term: rules are updated · SIGTERM is sent
      hook-term: preStop hook starts · SIGTERM is sent
      exit-object: container exits · object is removed
      phase-slice: final phase is reported · address is removed
checks:
  order:
    title: The order of the steps
    proves: The deletion starts two sequences, and the object is removed only after the node has finished.
  lanes:
    title: The components behind each step
    proves: The kubelet stops the containers, while the controller and kube-proxy redirect traffic.
  pairs:
    title: Which orders are guaranteed
    proves: The kubelet's steps have a fixed order, but the kubelet and kube-proxy do not wait for each other.
messages:
  order:
    expected: a possible order
    observed: you put “{first}” after “{second}”
    next: One of these steps has to wait for the other. Order the kubelet's steps first, then fit in those of the Service.
  order/hook-after-term:
    expected: the preStop hook before SIGTERM
    observed: you put SIGTERM first
    next: The signal is sent only when the hook has finished. Look for the 5-second gap before SIGTERM in the log of the run.
  order/object-first:
    expected: the container exits before the object is removed
    observed: you removed the object first
    next: A normal deletion only marks the object, and the kubelet removes it at the end. Move that step later.
  order/slice-after:
    expected: the address is removed after the final phase
    observed: you removed it earlier
    next: At first the endpoint is only marked, and it stays listed until the Pod has ended. Move its removal after the final phase.
  lanes:
    expected: "{row}: {expected}"
    observed: "{row}: {answered}"
    next: The kubelet handles the containers and the sandbox. The controller and kube-proxy handle endpoints and forwarding rules.
  pairs:
    expected: "{expected}"
    observed: you answered {answered}
    next: An order is guaranteed only if one step waits for the other. Do the kubelet and kube-proxy wait for each other?
  pairs/service-first:
    expected: either can come first
    observed: "you answered: the rules always come first"
    next: The kubelet does not wait for kube-proxy. If kube-proxy is slow, the application can be gone before the rules change.
  pairs/at-once:
    expected: the hook always comes first
    observed: you answered otherwise
    next: The kubelet performs both steps, and it has the signal sent only after the hook has finished.
  pairs/object-first:
    expected: the container always exits first
    observed: "you answered: the object is removed first"
    next: The kubelet removes the object after the containers have exited. Only a force deletion reverses that order.
story:
  deleted: the Pod is deleted
hints:
  - "Everything starts with deletionTimestamp. Sort the other steps into two sequences: the node's and the Service's."
  - "Node: hook, SIGTERM, exit, network removed, final phase, object removed. Service: endpoint marked, rules updated and, after the final phase, address removed."
  - One valid order is deletionTimestamp, hook, endpoint marked, rules, SIGTERM, exit, network, final phase, address removed, object removed. Only the two pairs that involve the rules have no guaranteed order.
simplified:
  - This cluster has one kube-proxy. In a real cluster, every node has one, each with its own delay.

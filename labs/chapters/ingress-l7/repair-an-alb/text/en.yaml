terms:
  - { term: target group, chinese: 目标组 }
steps:
  targets: |-
    The Ingress `shop` has had no address since its class became `alb`. Repair `ingress.yaml` and press **Apply**, so that it gets an ALB that connects directly to the Pods.

    `kubectl describe ingress shop`
  routes: "Restore the routing: on `shop.example`, `/images` and the paths below it go to `images`, and the rest to `shop`. All other hosts go to `landing`."
checks:
  targets:
    title: The ALB has an address and connects to the Pods
    proves: IP targets need no node port, so they work with ClusterIP Services.
  routes:
    title: Every host and path reaches its Service
    proves: An ALB takes the first rule that matches. Its controller keeps your order of hosts, but puts each host's longer `Prefix` paths first.
messages:
  targets/address:
    expected: the Ingress to have an address of the ALB
    observed: no such address
    happened: The Ingress `shop` got no ALB address.
    next: Read the events in `kubectl describe ingress shop`. Which kind of target is the controller trying to use?
  targets:
    expected: connections from the ALB, 192.168.64.254, at the Pods
    happened: Requests did not reach the Pods directly from the ALB.
    next: Read the annotations, backends and events in `kubectl describe ingress shop`. Which kind of target does the ALB use, and on which port?
  routes:
    expected: each request at the Service that the task names
    happened: A request missed its Service ({found}).
    next: "The controller keeps your order of hosts, but sorts each host's paths: `Exact`, `Prefix` from the longest, then the rest. Which rule matches first?"
phrases:
  gave: "{host}{path} gave: {text}"
  no-connection: no connection to any Pod
  connection: a connection from {source}
hints:
  - There are three faults. The events explain the first, and you find the others by testing each URL.
  - Set the target type. Then look at the order of the two rules, and at the `pathType` of `/images`.
  - "Add the annotation `alb.ingress.kubernetes.io/target-type: ip`, move the rule without a host to the end, and give `/images` the type `Prefix`."
simplified:
  - A real ALB has a host name, and sends its own health checks to each target.

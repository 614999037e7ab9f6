terms:
  - { term: target group, chinese: 目标组 }
checks:
  targets:
    title: The ALB has an address and connects to the Pods
    proves: IP targets need no node port, so they work with ClusterIP Services.
  routes:
    title: Every host and path reaches its Service
    proves: An ALB tries its rules in order, so the same Ingress can behave differently under another controller.
messages:
  targets/address:
    expected: the Ingress to have an address of the ALB
    observed: no such address
    next: Read the events in `kubectl describe ingress shop`. Which kind of target is the controller trying to use?
  targets:
    expected: connections from the ALB, 192.168.64.254, at the Pods
    next: Read the annotations, backends and events in `kubectl describe ingress shop`. Which kind of target does the ALB use, and on which port?
  routes:
    expected: each request at the Service that the task names
    next: Send that request and see which Service responds. Then read the rules from the top, as an ALB does, and find the first that matches.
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

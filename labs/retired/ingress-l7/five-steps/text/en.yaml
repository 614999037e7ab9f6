terms:
  - { term: listener, chinese: 监听器 }
  - { term: target group, chinese: 目标组 }
predictions:
  steps:
    ask: Put the controller's steps in order.
    options:
      watch: It sees the new Ingress
      balancer: It creates the load balancer
      groups: It creates the target groups
      listeners: It creates the listeners
      rules: It creates the rules
  counts:
    ask: How many of each does the controller create? Each variation starts from the original Ingress.
    options:
      as-it-is: The original Ingress
      same-service: With one more path, to the Service web
      new-service: With one more path, to a new Service
      one-port: Without the listen-ports annotation
      groups: target groups
      listeners: listeners
      rules: rules per listener
checks:
  steps:
    title: The order of the steps
    proves: A resource must exist before another can refer to it, so rules come after listeners and target groups.
  groups:
    title: Target groups
    proves: Paths that lead to the same Service port share a target group.
  listeners:
    title: Listeners
    proves: There is one listener for each port of the load balancer.
  rules:
    title: Rules
    proves: Every listener gets one rule for each host and path.
messages:
  steps:
    expected: "{first} before {second}"
    observed: the opposite order
    next: A resource can refer only to something that already exists. Work out what each one depends on.
  steps/no-listener:
    expected: listeners before rules
    observed: the opposite order
    next: A rule belongs to a listener, so that listener must exist first. Move the rules later.
  groups:
    expected: "{expected} ({row})"
    observed: you answered {answered}
    next: A target group lists the targets of one Service port. Count the distinct Services behind the paths.
  groups/per-path:
    expected: "{expected} ({row})"
    observed: you answered {answered}
    next: You counted paths, but paths to the same Service share a target group. Count each Service once.
  listeners:
    expected: "{expected} ({row})"
    observed: you answered {answered}
    next: Hosts share a listener, so they do not affect this number. Count the ports of the load balancer.
  rules:
    expected: "{expected} ({row})"
    observed: you answered {answered}
    next: Each listener needs a rule for every host and path. Count the paths of all hosts together.
hints:
  - "Count three things: distinct Services, ports and paths."
  - Paths to one Service share a target group. Without the annotation, the only port is 80.
  - The rows are 3, 2, 5; then 3, 2, 6; then 4, 2, 6; then 3, 1, 5.
simplified:
  - This lab does not run the AWS Load Balancer Controller. The numbers follow its documentation.
  - Each listener also has a default rule that returns 404, which is not counted.

terms:
  - { term: filter, chinese: 预选（过滤） }
  - { term: taint, chinese: 污点 }
  - { term: requests, chinese: 资源请求 }
steps:
  runs-on-b: |-
    Only `node-e` accepts `shop`, so maintenance there closes the shop. Your team also owns `node-b`: find what rejects the Pod there, change `shop.yaml` so that it can use either node, and press **Apply**.

    `kubectl describe node node-b | grep -A1 Taints`
  node-a, node-b, node-c, node-d, node-e, node-f, node-g: The original `shop` needed the zone east, 1 CPU and host port 8080, and had no tolerations. Did it fit this node, or which filter rejected it **first**?
  unschedulable, ports: |-
    Suppose that you had scaled the original `shop` to two replicas. The second would get a `FailedScheduling` message that counts the seven nodes by reason.

    `cat nodes.txt`
predictions:
  node-a:
    ask: "node-a: zone east, cordoned"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-b:
    ask: "node-b: zone east, taint team=web:NoSchedule"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-c:
    ask: "node-c: zone east, 3500m of 4 CPUs requested, idle"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-d:
    ask: "node-d: zone west"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-e:
    ask: "node-e: zone east, a Pod without requests is using more and more memory"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-f:
    ask: "node-f: zone east, host port 8080 taken"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  node-g:
    ask: "node-g: zone west, cordoned and tainted"
    options:
      fits: It fits
      cordoned: "Rejected: cordoned"
      taint: "Rejected: taint"
      labels: "Rejected: labels"
      port: "Rejected: host port"
      resources: "Rejected: requests"
  unschedulable:
    ask: In the second Pod's message, what number precedes “node(s) were unschedulable”?
  ports:
    ask: What number precedes “node(s) didn't have free ports for the requested pod ports”?
checks:
  node-a:
    title: node-a
    proves: A cordoned node accepts no new Pods, but keeps those it has.
  node-b:
    title: node-b
    proves: A NoSchedule taint rejects Pods that do not tolerate it.
  node-c:
    title: node-c
    proves: Requests can fill a node even when it is idle.
  node-d:
    title: node-d
    proves: A node selector must match the node's labels.
  node-e:
    title: node-e
    proves: A busy node still fits if enough of its resources are unrequested.
  node-f:
    title: node-f
    proves: Only one Pod on a node can hold a given host port.
  node-g:
    title: node-g
    proves: Only the first filter that rejects a node is reported.
  unschedulable:
    title: “node(s) were unschedulable”
    proves: Each node is counted under the first filter that rejected it.
  ports:
    title: “node(s) didn't have free ports”
    proves: The first replica holds the host port on its own node.
  closed-stays-closed:
    title: The Pod stays off cordoned nodes, and off all nodes but node-b that rejected it before
    proves: A specific toleration leaves the other restrictions in place.
  runs-on-b:
    title: The Pod runs on node-b once it is uncordoned
    proves: The toleration allows the node, and uncordoning it triggers a retry.
  same-shop:
    title: shop keeps its node selector, replica count, image, request and host port
    proves: Only the placement rules needed to change.
messages:
  runs-on-b/zone:
    expected: the Pod runs only in the zone east
    observed: with every node in another zone, it went to {nodes}
    happened: The Pod is no longer confined to the zone east.
    next: Restore the node selector for the zone east.
  node-a/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-a is cordoned. NodeUnschedulable is the first filter, so the others do not run for this node.
  node-a/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-a is cordoned. NodeUnschedulable is the first filter, so the others do not run for this node.
  node-a/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-a is cordoned. NodeUnschedulable is the first filter, so the others do not run for this node.
  node-a/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-a is cordoned. NodeUnschedulable is the first filter, so the others do not run for this node.
  node-a/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-a is cordoned. NodeUnschedulable is the first filter, so the others do not run for this node.
  node-b/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-b has a NoSchedule taint, and shop has no toleration. A matching label does not override a taint.
  node-b/cordoned:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-b has a NoSchedule taint, and shop has no toleration. A matching label does not override a taint.
  node-b/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-b has a NoSchedule taint, and shop has no toleration. A matching label does not override a taint.
  node-b/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-b has a NoSchedule taint, and shop has no toleration. A matching label does not override a taint.
  node-b/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-b has a NoSchedule taint, and shop has no toleration. A matching label does not override a taint.
  node-c/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Only 500m of node-c's CPU is unrequested, and shop requests 1 CPU. It does not matter that the node is idle.
  node-c/cordoned:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Only 500m of node-c's CPU is unrequested, and shop requests 1 CPU. It does not matter that the node is idle.
  node-c/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Only 500m of node-c's CPU is unrequested, and shop requests 1 CPU. It does not matter that the node is idle.
  node-c/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Only 500m of node-c's CPU is unrequested, and shop requests 1 CPU. It does not matter that the node is idle.
  node-c/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Only 500m of node-c's CPU is unrequested, and shop requests 1 CPU. It does not matter that the node is idle.
  node-d/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-d is in the zone west, but the node selector requires east.
  node-d/cordoned:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-d is in the zone west, but the node selector requires east.
  node-d/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-d is in the zone west, but the node selector requires east.
  node-d/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-d is in the zone west, but the node selector requires east.
  node-d/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: node-d is in the zone west, but the node selector requires east.
  node-e/cordoned:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod on node-e requests nothing, so all of the node's resources can still be requested. The filters ignore actual usage.
  node-e/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod on node-e requests nothing, so all of the node's resources can still be requested. The filters ignore actual usage.
  node-e/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod on node-e requests nothing, so all of the node's resources can still be requested. The filters ignore actual usage.
  node-e/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod on node-e requests nothing, so all of the node's resources can still be requested. The filters ignore actual usage.
  node-e/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod on node-e requests nothing, so all of the node's resources can still be requested. The filters ignore actual usage.
  node-f/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod agent already holds port 8080 on node-f, and shop needs the same host port.
  node-f/cordoned:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod agent already holds port 8080 on node-f, and shop needs the same host port.
  node-f/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod agent already holds port 8080 on node-f, and shop needs the same host port.
  node-f/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod agent already holds port 8080 on node-f, and shop needs the same host port.
  node-f/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: The Pod agent already holds port 8080 on node-f, and shop needs the same host port.
  node-g/fits:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Three filters would reject node-g, but only the first is reported. The cordon is checked before taints and labels.
  node-g/taint:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Three filters would reject node-g, but only the first is reported. The cordon is checked before taints and labels.
  node-g/labels:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Three filters would reject node-g, but only the first is reported. The cordon is checked before taints and labels.
  node-g/port:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Three filters would reject node-g, but only the first is reported. The cordon is checked before taints and labels.
  node-g/resources:
    expected: "{expected}"
    observed: "you predicted: {answered}"
    next: Three filters would reject node-g, but only the first is reported. The cordon is checked before taints and labels.
  unschedulable:
    expected: "{expected}"
    observed: you answered {answered}
    next: This reason comes from the cordon filter. Count the cordoned nodes in nodes.txt.
  unschedulable/one:
    expected: "{expected}"
    observed: you answered {answered}
    next: node-g is cordoned too. It is counted here, not under taints, because the cordon is checked first.
  ports:
    expected: "{expected}"
    observed: you answered {answered}
    next: Count the nodes on which port 8080 is taken once the first shop Pod is running.
  ports/one:
    expected: "{expected}"
    observed: you answered {answered}
    next: The first shop Pod also holds port 8080 on its own node. Include that node in your count.
  closed-stays-closed:
    expected: "no node: the Pod waits"
    observed: it runs on {nodes}
    happened: "With every allowed node cordoned, the Pod's placement was: {nodes}."
    next: Look that node up in `nodes.txt`. Which filter used to reject it, and what did you change about that?
  closed-stays-closed/tolerates-all:
    expected: "no node: the Pod waits"
    observed: it runs on {nodes}, which is cordoned
    happened: "With every allowed node cordoned, the Pod's placement was: {nodes}."
    next: A cordon is a taint too. Which taints does your toleration match?
  closed-stays-closed/node-name:
    expected: "no node: the Pod waits"
    observed: it runs on {nodes}
    happened: "With every allowed node cordoned, the Pod's placement was: {nodes}."
    next: Look for a Scheduled event on the Pod. Did any filter run for it?
  runs-on-b:
    expected: node-b
    observed: "{nodes}"
    happened: With `node-e` cordoned, the Pod did not move to `node-b`.
    next: Compare your toleration's key, value and effect with the taint on node-b.
  runs-on-b/no-toleration:
    expected: node-b
    observed: "{nodes}: shop has no tolerations"
    happened: With `node-e` cordoned, the Pod did not move to `node-b`.
    next: What in `kubectl describe node node-b` keeps it away?
  same-shop:
    expected: "Deployment shop: 1 replica, its image, cpu 1, hostPort 8080"
    observed: "{what}"
    happened: "More than the placement changed: {what}."
    next: Undo that change.
  shop/node-name:
    expected: the scheduler chooses the node
    observed: nodeName is set
    happened: With `nodeName`, the Pod bypasses the scheduler.
    next: Look for a Scheduled event on the Pod. Did any filter run for it?
  shop/tolerates-all:
    expected: only the taint of node-b is tolerated
    observed: cordoned nodes are tolerated as well
    happened: The Pod could also run on cordoned nodes.
    next: A cordon is a taint too. Which taints does your toleration match?
  shop/no-zone:
    expected: Pods in the zone east only
    observed: the node selector is missing
    happened: The Pod is no longer confined to the zone east.
    next: Without the selector, the Pod can run in any zone. Restore it and add a toleration.
  shop/no-toleration:
    expected: the taint team=web:NoSchedule is tolerated
    observed: shop has no tolerations
    happened: "`node-b` would still reject the Pod."
    next: Read the FailedScheduling event, and compare it with `kubectl describe node node-b`.
  shop/other-taint:
    expected: the taint team=web:NoSchedule is tolerated
    observed: the toleration is for another taint
    happened: "`node-b` would still reject the Pod."
    next: Compare your toleration's key, value and effect with the taint on node-b.
  runs-on-b/only:
    expected: the Pod still runs on node-e when node-b is cordoned
    observed: its replacement went to {nodes}
    happened: With `node-b` cordoned, the Pod did not return to `node-e`.
    next: Which of your placement rules keeps the Pod off `node-e`, or lets it onto a cordoned node?
story:
  close-e: node-b and node-e are cordoned
  delete: the Pod is deleted
  open-b: node-b is uncordoned
  PodUnschedulable: "{object}: no node fits"
  PodAssumed: "{object} is assigned to {node}"
hints:
  - "The filters run in this order, and stop at the first failure: cordon, taints, labels, host port, requests. Which one stops at `node-b`?"
  - Add `tolerations` to the Pod template's spec, with the key, value and effect of the taint on `node-b`.
  - "Beside `nodeSelector`, add `tolerations: [{ key: team, operator: Equal, value: web, effect: NoSchedule }]`."

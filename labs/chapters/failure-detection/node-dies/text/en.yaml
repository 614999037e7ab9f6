terms:
  - { term: toleration, chinese: 容忍度 }
  - { term: taint, chinese: 污点 }
  - { term: eviction, chinese: 驱逐 }
steps:
  replaced: The only Pod of `web` is on a node that is about to lose power for good. A second node has room.
  sooner, patient: When its node dies, `web` is down for minutes. Add a toleration to `web.yaml` that gets a replacement ready within 200 seconds, yet sits out a reboot of 100 seconds, and press **Apply**.
  noticed: Your toleration starts counting only once the failure is noticed. The kubelet sends a heartbeat every 10 seconds, and the cluster has default settings.
  how: Eventually, `web` responds again.
predictions:
  noticed:
    ask: How many seconds after the failure does the node become NotReady?
  replaced:
    ask: With default tolerations, how many seconds after the failure is a Pod ready on the other node?
  how:
    ask: What is the Pod on the other node?
    options:
      moved: The same Pod, moved there
      new: A new Pod with a different name
      both: A copy, while the original also keeps running
checks:
  noticed:
    title: The time until NotReady
    proves: The node controller waits for 50 seconds without a heartbeat.
  replaced:
    title: The time until recovery
    proves: The 300-second toleration starts when the node is tainted, up to a minute after the failure.
  how:
    title: The Pod on the other node
    proves: Pods do not move. The ReplicaSet creates a new one.
  sooner:
    title: A replacement is ready within 200 seconds
    proves: "`tolerationSeconds` sets how long a Pod stays on an unreachable node."
  patient:
    title: A node that is back after 100 seconds keeps its Pod
    proves: A sufficient toleration avoids replacing Pods for a short outage.
messages:
  replaced:
    expected: "{expected}"
    observed: you answered {answered}
    next: "Add two delays: the time to detect the failure and the Pod's default toleration."
  noticed:
    expected: "{expected}"
    observed: you answered {answered}
    next: The kubelet renews its Lease every 10 seconds, but the node controller allows about five missed heartbeats.
  noticed/at-once:
    expected: "{expected}"
    observed: you answered {answered}
    next: A node without power cannot report its failure. The node controller waits for several heartbeats, which are due every 10 seconds.
  replaced/when-noticed:
    expected: "{expected}"
    observed: you answered {answered}
    next: Detection only adds the taint. By default, the Pod then tolerates it for another 300 seconds.
  replaced/toleration-only:
    expected: "{expected}"
    observed: you answered {answered}
    next: The 300 seconds start when the taint is added. Include the time that detection takes.
  how/moved:
    expected: "{expected}"
    observed: you answered {answered}
    next: A Pod is bound to one node for life. Consider what the ReplicaSet does when its Pod is evicted.
  how/both:
    expected: "{expected}"
    observed: you answered {answered}
    next: The original stopped when the node lost power, and its object is marked for deletion. Consider what the ReplicaSet does then.
  sooner:
    expected: a new Pod 200 s after the loss
    observed: none is ready yet
    happened: No replacement was ready 200 s after the node lost power.
    next: Read Tolerations in `kubectl describe pod`. Add the time to detect the failure, and some for the new Pod's start.
  other-taint:
    expected: a new Pod 200 s after the loss
    observed: "none: the toleration is for another taint"
    happened: No replacement was ready 200 s after the node lost power.
    next: A node without heartbeats is tainted `node.kubernetes.io/unreachable`. Compare that with your toleration's key.
  patient:
    expected: the same Pod when the node is back after 100 s
    observed: it was evicted before the node returned
    happened: The node was back after 100 s, but its Pod had been evicted.
    next: When is the node tainted, and how long after that does it return?
  sooner/fields:
    expected: a new Pod 200 s after the loss
    observed: the Pods tolerate an unreachable node for {seconds} s, after 50 s of detection
    happened: The Pod would stay on a dead node for {seconds} s after detection.
    next: Read Tolerations in `kubectl describe pod`. Add the time to detect the failure, and some for the new Pod's start.
  patient/fields:
    expected: a node that is back after 100 s keeps its Pod
    observed: the Pods tolerate it for only {seconds} s
    happened: The Pod would be evicted {seconds} s after detection, before its node returns.
    next: When is the node tainted, and how long after that does it return?
  sooner/spare:
    expected: only the Pod of web
    observed: your file adds another Pod
    happened: Your file runs another Pod beside that of `web`.
    next: Remove the other workload from `web.yaml`. A toleration is enough to meet both limits.
story:
  lost: the node loses power
  back: the node is back
  NodeTainted: the node gets the taints {taints}
  TaintNotTolerated: the Pod's toleration expires
hints:
  - The delay has two parts, and the Pod template controls the second.
  - Add a toleration for `node.kubernetes.io/unreachable` with the effect `NoExecute`. Its duration plus 50 seconds must fall between the two limits.
  - "Add this to the Pod template's spec: `tolerations: [{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 90 }]`"

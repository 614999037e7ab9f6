terms:
  - { term: control loop, chinese: 控制循环 }
  - { term: heartbeat, chinese: 心跳 }
  - { term: toleration, chinese: 容忍度 }
predictions:
  crash:
    ask: A container crashes for the first time. How many seconds pass until it is restarted?
  deleted:
    ask: A Pod is deleted. How many seconds pass until its replacement is ready?
  scaled:
    ask: You scale the Deployment to four replicas. How many seconds pass until all four are ready?
  node-noticed:
    ask: A node loses power. How many seconds pass until it is marked as not ready?
  node-replaced:
    ask: How many seconds after the power loss is that node's Pod replaced on another node?
  hang:
    ask: "The application hangs: its process runs but does not respond. When does Kubernetes restart it?"
    options:
      at-once: Within a second
      soon: Within a few minutes
      never: Not at all
checks:
  crash:
    title: Your estimate for a crash
    proves: The kubelet notices the exit, and the first restart has no delay.
  deleted:
    title: Your estimate for a deleted Pod
    proves: The controller is notified at once, so the delay is the new Pod's startup time.
  scaled:
    title: Your estimate for scaling
    proves: Manual scaling is as fast as the new Pods can start.
  node-noticed:
    title: Your estimate for detecting a node failure
    proves: The control plane waits for 50 seconds without a heartbeat.
  node-replaced:
    title: Your estimate for replacing the node's Pod
    proves: After detection, Pods tolerate an unreachable node for another 300 seconds.
  hang:
    title: Your prediction for a hang
    proves: Without a probe, Kubernetes only knows that the process is running.
messages:
  crash:
    expected: "{expected}"
    observed: you answered {answered}
    next: The kubelet notices the exit immediately, and it does not delay the first restart.
  deleted:
    expected: "{expected}"
    observed: you answered {answered}
    next: The ReplicaSet controller is notified within milliseconds. Estimate only the time to start a new Pod.
  scaled:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controllers are notified within milliseconds. Estimate only the time to start the new Pods, which happens in parallel.
  node-noticed:
    expected: "{expected}"
    observed: you answered {answered}
    next: The kubelet sends a heartbeat every 10 seconds, and the control plane waits for 50 seconds without one.
  node-replaced:
    expected: "{expected}"
    observed: you answered {answered}
    next: "Add two periods: the time to detect the failure, and the 300 seconds for which a Pod tolerates an unreachable node."
  crash/back-off:
    expected: "{expected}"
    observed: you answered {answered}
    next: The 10-second delay applies to the second restart. The first restart is immediate.
  deleted/minutes:
    expected: "{expected}"
    observed: you answered {answered}
    next: Controllers, the scheduler and the kubelet are notified of changes immediately. Estimate only the time to start a container.
  scaled/minutes:
    expected: "{expected}"
    observed: you answered {answered}
    next: Controllers, the scheduler and the kubelet are notified of changes immediately. Estimate only the time to start a container.
  node-noticed/at-once:
    expected: "{expected}"
    observed: you answered {answered}
    next: A node without power cannot report its failure. The control plane waits for 50 seconds without a heartbeat.
  node-replaced/at-once:
    expected: "{expected}"
    observed: you answered {answered}
    next: The failure must first be detected, and the Pod then tolerates the unreachable node for 300 seconds. Add both periods.
  node-replaced/when-noticed:
    expected: "{expected}"
    observed: you answered {answered}
    next: That is when the failure is detected. Add the 300 seconds for which a Pod tolerates an unreachable node.
  hang/at-once:
    expected: not at all
    observed: you predicted a restart
    next: The process is still running, which is all that the kubelet checks. Detecting a hang requires a probe.
  hang/soon:
    expected: not at all
    observed: you predicted a restart
    next: The process is still running, which is all that the kubelet checks. Detecting a hang requires a probe.
story:
  node: A node loses power.
hints:
  - "Sort the incidents into three groups: reported immediately, detected by a timeout, and not detected."
  - Crashes, deletions and scaling are reported immediately. A failed node takes 50 seconds to detect, and its Pods wait another 300.
  - The five times are about 1, 1, 1, 50 and 350 seconds. The hang is not detected without a probe.
simplified:
  - Real image downloads and application startup usually take longer than a second.
  - This lab does not measure automatic scaling, which checks usage every 15 seconds and waits five minutes before scaling down.

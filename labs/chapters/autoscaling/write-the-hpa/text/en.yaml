terms:
  - { term: external metric, chinese: 外部指标 }
  - { term: stabilization window, chinese: 稳定窗口 }
steps:
  cpu: The Deployment `worker` sends emails from a queue, and spends most of its time waiting for a mail server.
  first: Emails go out late once more than 50 are waiting, and a burst takes five slow-starting workers. Make the HPA ask for all five when the external metric `queue_length` reaches 25, and press **Apply**.
  second, let-go, bill: Idle workers cost money, but a second burst follows the first. Keep five workers through a one-minute burst and a lull of up to 75 seconds, and let them go soon after that.
predictions:
  cpu:
    ask: The original HPA scales on CPU. The queue grows to over 50 emails. How many replicas does it request?
    options:
      many: Ten or more
      some: Two to five
      one: Only one
checks:
  cpu:
    title: What the CPU-based HPA does
    proves: A worker that waits for another server uses little CPU, however long its queue is.
  first:
    title: The queue stays at or below 50 in the first burst
    proves: The HPA follows the queue and adds replicas early enough.
  second:
    title: The queue stays at or below 25 in the second burst
    proves: The stabilization window keeps the replicas through the gap and into the second burst.
  let-go:
    title: At most 2 replicas remain 150 seconds after the second burst
    proves: The stabilization window is not longer than necessary.
  bill:
    title: The run costs at most 32 worker-minutes (replicas × minutes)
    proves: The replica count matched the work.
  same-worker:
    title: The Deployment is unchanged
    proves: Only the HPA needed to change.
messages:
  cpu/many:
    expected: only one
    observed: "you answered: ten or more"
    next: This HPA sees only CPU usage, which stays low while a worker waits. Check it with `kubectl top pods`.
  cpu/some:
    expected: only one
    observed: "you answered: two to five"
    next: A worker uses about 5m of its 100m request even when it has a backlog, which is far below the target.
  first:
    expected: at most {most} emails in the queue
    observed: "{waiting}, with {workers} workers available"
    happened: The queue reached {waiting} emails in the first burst.
    next: How long was the queue when the fifth worker was requested, and which number in your HPA decides that?
  first/cpu:
    expected: at most {most} emails in the queue
    observed: "{waiting}, with {workers} workers available"
    happened: The queue reached {waiting} emails in the first burst.
    next: Read `kubectl top pods` and the TARGETS column of `kubectl get hpa`. Would that number rise with the queue?
  second:
    expected: at most {most} emails in the queue
    observed: "{waiting}, with {workers} workers available"
    happened: The queue reached {waiting} emails in the second burst.
    next: In the test run, count the ready workers when the second burst begins. Were they removed too early, or never started?
  second/cpu:
    expected: at most {most} emails in the queue
    observed: "{waiting}, with {workers} workers available"
    happened: The queue reached {waiting} emails in the second burst.
    next: Read `kubectl top pods` and the TARGETS column of `kubectl get hpa`. Would that number rise with the queue?
  second/hasty:
    expected: at most {most} emails in the queue
    observed: "{waiting}, with {workers} workers available"
    happened: The queue reached {waiting} emails in the second burst.
    next: In the test run, note when the replica count falls. Compare that with the start of the second burst.
  let-go:
    expected: at most 2 workers
    observed: "{workers}"
    happened: "{workers} workers remained 150 s after the second burst."
    next: In the test run, note when the replica count falls. Which settings under `behavior` delay that?
  let-go/default:
    expected: at most 2 workers
    observed: "{workers}: the stabilization window has not passed"
    happened: "{workers} workers remained 150 s after the second burst."
    next: In the test run, measure how long the replicas stay after the queue is empty. Compare that with the window.
  let-go/minimum:
    expected: at most 2 workers
    observed: "{workers}: that is minReplicas"
    happened: The HPA keeps {workers} workers even when the queue is empty.
    next: Compare the MINPODS column of `kubectl get hpa` with the number of workers that an empty queue needs.
  bill:
    expected: at most {most} worker-minutes
    observed: "{minutes}"
    happened: The run cost {minutes} worker-minutes, and the budget is {most}.
    next: Were there more replicas than a burst takes, or did they stay too long?
  bill/value:
    expected: at most {most} worker-minutes
    observed: "{minutes}, using the target type Value"
    happened: The run cost {minutes} worker-minutes, and the budget is {most}.
    next: The replica count grows on every pass. Which `type` of target is an amount per Pod?
  same-worker:
    expected: "the original Deployment worker, with {field}: {expected}"
    observed: "{observed}"
    happened: The Deployment `worker` differs from the original in `{field}`.
    next: Undo that change to the Deployment, and edit only hpa.yaml.
  hpa/no-queue:
    expected: an HPA that follows the queue
    observed: no metric queue_length
    happened: The HPA would not notice a growing queue.
    next: Read `kubectl top pods` and the TARGETS column of `kubectl get hpa`. Would that number rise with the queue?
  hpa/hasty:
    expected: replicas that remain until the second burst
    observed: the stabilization window is {seconds} s
    happened: With a window of {seconds} s, the workers could be gone before the second burst.
    next: Compare the window with the time from the first burst's longest queue until the second burst has built one up.
  hpa/window:
    expected: replicas that are removed within 150 seconds
    observed: the stabilization window is {seconds} s
    happened: Idle workers would remain for {seconds} s.
    next: Compare the window with the time that idle workers may remain after the second burst.
story:
  first: "the first burst starts: {mails} emails every 15 s for a minute"
  second: the second burst starts, {gapSeconds} s after the first
  ReplicaSetScaled: worker goes from {from} to {to}
hints:
  - The worker's CPU stays low even with a backlog. Follow the queue instead, with a metric of the type `External`.
  - The HPA divides the queue's length by the target, and 25 emails should give five replicas. The window is the length of a burst plus the longest lull.
  - Use the External metric queue_length with type AverageValue and averageValue "5". Set behavior.scaleDown.stabilizationWindowSeconds to 135.
simplified:
  - The queue length is written to the ConfigMap external-metrics every 15 seconds. A real adapter queries the queue or a monitoring system.
  - Every worker sends exactly 3 emails in 15 seconds.

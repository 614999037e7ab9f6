terms:
  - { term: requests, chinese: 资源请求 }
  - { term: limits, chinese: 资源上限 }
  - { term: cgroup, chinese: 控制组 }
steps:
  three-quarters: Two busy Pods compete for one core, and `a` does the urgent work. Edit `pods.yaml` so that `a` gets about 75% and `b` 25%, while either alone can use it all, and press **Apply**.
  shares: Originally, `a` requested 600m and `b` 300m of the one core, and neither had a limit.
  memory, exit-code: A CPU limit slows a process down. Now compare the memory limit in `hungry.yaml`.
predictions:
  shares:
    ask: What percentage of the core does each Pod get?
    options:
      both: both are busy, with the original pods.yaml
      limited: both are busy, and a has only a limit of 200m (limited.yaml)
      alone: a has been deleted
      a: a
      b: b
  memory:
    ask: In `hungry.yaml`, a process with a memory limit of 128 MiB tries to use 129 MiB. What happens to it?
    options:
      slowed: it is slowed down
      killed: it is killed
      refused: it is refused the extra memory and continues
  exit-code:
    ask: What is its container's exit code?
checks:
  shares:
    title: "Prediction: the CPU shares"
    proves: Requests act as weights, and unused CPU time goes to any container that wants it.
  memory:
    title: "Prediction: exceeding the memory limit"
    proves: CPU can be throttled, but memory in use cannot be taken back.
  exit-code:
    title: "Prediction: the exit code"
    proves: The kernel kills the process with SIGKILL, which gives 128 + 9.
  three-quarters:
    title: a gets 75% when both are busy
    proves: The ratio of the requests decides the shares.
  free:
    title: Either Pod can use the whole core when alone
    proves: A limit applies even on an idle node, but a request is not a ceiling.
messages:
  shares:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: Divide the core in the ratio of the requests, then apply any limit. To measure, apply the file and run `ssh worker-1 crictl stats`.
  shares/requests-cap:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: A request is not a ceiling. Distribute the remaining CPU time too, among the containers that can use it.
  shares/equal:
    expected: all {total} correct
    observed: "{right} correct; you answered {answered} for {row}"
    next: The kernel weights the containers by their requests. Divide the core in the ratio 600 to 300.
  memory/slowed:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only CPU is throttled. Run `kubectl apply -f hungry.yaml`, then `kubectl get pod hungry`.
  memory/refused:
    expected: "{expected}"
    observed: you answered {answered}
    next: Linux grants the allocation and enforces the limit only when the memory is used. Apply hungry.yaml and check the Pod's status.
  exit-code:
    expected: "{expected}"
    observed: you answered {answered}
    next: A process that a signal kills exits with 128 plus the signal's number. The kernel uses SIGKILL, which is 9.
  three-quarters:
    expected: about 75% for a and 25% for b
    observed: "{a}% for a and {b}% for b"
    happened: "`a` got {a}% of the core, and `b` got {b}%."
    next: Compare the shares in `ssh worker-1 crictl stats` with the two requests. How are they related?
  three-quarters/waits:
    expected: both Pods run
    observed: one of them is not running
    happened: One of the two Pods is not running.
    next: Read the events of the Pod that is not running. How much CPU does the node have?
  free:
    expected: "{pod} alone uses the whole core"
    observed: it gets {share}%
    happened: With the core to itself, `{pod}` still got only {share}%.
    next: Compare the container's limits and arguments in `kubectl describe pod {pod}` with the starting file.
hints:
  - Requests decide the shares when containers compete. A limit is a ceiling at all times.
  - Requests of 600m and 300m are in the ratio 2 to 1. For 75% and 25%, you need 3 to 1.
  - In `pods.yaml`, change the request of `b` to 200m, and set no limits.
simplified:
  - The simulation calculates CPU shares, but a throttled application does not respond more slowly.

terms:
  - { term: failureThreshold, chinese: 失败阈值 }
  - { term: periodSeconds, chinese: 检查周期 }
predictions:
  hang:
    ask: "`hang` has a liveness probe with default settings. The application hangs. How long until the kubelet decides to kill the container?"
  unready:
    ask: "`unready` has a readiness probe with `periodSeconds: 5` and `failureThreshold: 3`. The application starts returning status 500. How long until the Pod is unready?"
  delay:
    ask: "`delay` has a liveness probe with `initialDelaySeconds: 30`, `periodSeconds: 5`, `timeoutSeconds: 2` and `failureThreshold: 3`. The application hangs after running for two minutes. How long from the hang until the kubelet decides to kill it?"
  slow-start:
    ask: "`slow-start` has a startup probe with `periodSeconds: 10` and `failureThreshold: 30`. The application listens after 42 seconds. How long after the container starts is the Pod ready?"
  delayed-ready:
    ask: "`delayed-ready` has a readiness probe with `initialDelaySeconds: 20` and `periodSeconds: 10`. The application listens after 3 seconds. How long after the container starts is the Pod ready?"
  budget:
    ask: "`budget` has a startup probe with `periodSeconds: 5` and `failureThreshold: 6`. The application needs 300 seconds. How long after the container starts does the kubelet decide to kill it?"
checks:
  hang:
    title: "`hang`: from the hang to the kill"
    proves: Detection takes failureThreshold periods, plus the timeout of the last probe.
  unready:
    title: "`unready`: from the fault to not ready"
    proves: An error response fails the probe immediately, so no timeout is added.
  delay:
    title: "`delay`: from the hang to the kill"
    proves: initialDelaySeconds applies only when the container starts.
  slow-start:
    title: "`slow-start`: from the start to ready"
    proves: A startup probe ends at its first success, however much of its budget remains.
  delayed-ready:
    title: "`delayed-ready`: from the start to ready"
    proves: The container is unready until the first probe succeeds, which cannot be before the delay ends.
  budget:
    title: "`budget`: from the start to the kill"
    proves: The kubelet kills the container after failureThreshold failed startup probes.
messages:
  hang:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that a hang is detected after failureThreshold × periodSeconds + timeoutSeconds. List the times of the probes, then compare them with the log of the run.
  unready:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that an error response is detected after failureThreshold × periodSeconds. List the times of the probes, then compare them with the log of the run.
  delay:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that a hang is detected after failureThreshold × periodSeconds + timeoutSeconds. List the times of the probes, then compare them with the log of the run.
  slow-start:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the Pod is ready at the first startup probe after the app listens. List the times of the probes, then compare them with the log of the run.
  delayed-ready:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the first readiness probe comes after initialDelaySeconds. List the times of the probes, then compare them with the log of the run.
  budget:
    expected: "{expected}"
    observed: you answered {answered}
    next: Remember that the startup budget is about failureThreshold × periodSeconds. List the times of the probes, then compare them with the log of the run.
  hang/one-failure:
    expected: "{expected}"
    observed: you answered {answered}, the time of the first failure
    next: The default failureThreshold is 3. Count three periods, then add the last probe's timeout.
  unready/one-failure:
    expected: "{expected}"
    observed: you answered {answered}, the time of the first failure
    next: failureThreshold applies to readiness probes too. Count three periods.
  delay/one-failure:
    expected: "{expected}"
    observed: you answered {answered}, the time of the first failure
    next: The kubelet waits for three consecutive failures. Count three periods, then add the last probe's timeout.
  delay/delay-again:
    expected: "{expected}"
    observed: you answered {answered}, which includes initialDelaySeconds
    next: The delay ended long before the hang. Use only the period, the threshold and the timeout.
  slow-start/whole-budget:
    expected: "{expected}"
    observed: you answered {answered}, the whole budget
    next: The budget is an upper limit, and the first success ends the wait. Find the first probe after the application listens.
  slow-start/once:
    expected: "{expected}"
    observed: you answered {answered}
    next: The startup probe repeats every 10 seconds until it succeeds. Find the first probe after second 42.
  delayed-ready/no-delay:
    expected: "{expected}"
    observed: you answered {answered}, when the application listens
    next: The container is unready until a probe succeeds. Work out when the first probe runs.
  budget/once:
    expected: "{expected}"
    observed: you answered {answered}, the time of the first failure
    next: The startup probe may fail six times. Work out when the sixth probe runs.
  budget/waits:
    expected: "{expected}"
    observed: you answered {answered}, when the application would listen
    next: The kubelet does not wait beyond the budget. Calculate failureThreshold × periodSeconds.
story:
  faults: the Pods hang and delay stop responding, and unready returns status 500
hints:
  - Write down the times at which the probe runs. Then mark which runs fail and which succeed.
  - The kubelet acts after failureThreshold consecutive failures, one per period. A hang adds one timeout. The defaults are a period of 10, a threshold of 3 and a timeout of 1.
  - "hang: 3 × 10 + 1. unready: 3 × 5. delay: 3 × 5 + 2. slow-start: the probe at 50 s. delayed-ready: the probe at 20 s. budget: the sixth probe, at 30 s."
simplified:
  - The simulated kubelet probes exactly on schedule. On a real node, the first probe can come anywhere within the first period, which is why answers have that tolerance.

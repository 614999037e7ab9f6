terms:
  - { term: startup probe, chinese: 启动探针 }
  - { term: liveness probe, chinese: 存活探针 }
steps:
  restarts: A slow application has only a liveness probe, which calls `/healthz` every 10 seconds.
  survives-start, serves: The application needs between 40 and 200 seconds to start. Change the probes in `app.yaml` so that it can finish starting, and is ready within 30 seconds after that; then press **Apply**.
  hang-replaced: Once it is up, the application may hang at any time. Get a new container running within 30 seconds of a hang, including the old one's 5 seconds to exit.
predictions:
  restarts:
    ask: With the original `app.yaml`, the application needs at least 40 seconds to start. What happens in the first five minutes?
    options:
      never: It starts once and then serves
      once: It is restarted once and then serves
      for-ever: It is restarted repeatedly and never serves
checks:
  prediction:
    title: "Prediction: what the original probe does"
    proves: Three failed probes take about 30 seconds, which is less than any start needs.
  survives-start:
    title: No container is killed while it starts
    proves: The startup budget covers the slowest start, for every new container. Here it responds at once. On a busy node a probe can time out, so allow a few more.
  hang-replaced:
    title: A container that hangs is replaced within 30 s
    proves: The liveness probe detects a hang quickly, even after a fast start.
  serves:
    title: The app gets traffic within 30 s of being up
    proves: The startup probe runs often enough to notice soon after the application listens.
  same-app:
    title: The replica count, image, arguments, environment and Service are unchanged
    proves: Only the probes changed.
messages:
  prediction/never:
    expected: repeated restarts, because the liveness probe runs from the start
    observed: you predicted that the start survives
    next: Without a startup probe, the liveness probe does not wait for the application. Apply the original file and watch the RESTARTS column.
  prediction/once:
    expected: repeated restarts, because every start is slow
    observed: you predicted one restart
    next: The new container starts from the beginning and meets the same probe. Apply the original file and watch the second container.
  survives-start:
    expected: no kill during a start that takes {needsSeconds} s
    observed: the {probe} probe killed the container after {afterSeconds} s
    happened: The container needed {needsSeconds} s to start, and was killed after {afterSeconds} s.
    next: Read the `Unhealthy` events. Why did that probe fail, and should it have been running yet?
  startup-once:
    expected: a start of {needsSeconds} s survives
    observed: killed after {afterSeconds} s, at the first failed startup probe
    happened: One failed probe got the container killed after {afterSeconds} s.
    next: How many attempts does the slowest start need?
  budget-too-small:
    expected: a start of {needsSeconds} s survives
    observed: the startup probe killed the container after {afterSeconds} s, with a budget of {budgetSeconds} s
    happened: The startup probe gave up after {afterSeconds} s, on a start that takes {needsSeconds} s.
    next: Compare `failureThreshold` × `periodSeconds` with the slowest start, 200 seconds.
  delay-too-short:
    expected: a start of {needsSeconds} s survives
    observed: the liveness probe began after {delaySeconds} s and killed the container at {afterSeconds} s
    happened: Despite a delay of {delaySeconds} s, the container was killed after {afterSeconds} s.
    next: Which kind of probe waits only as long as the start takes?
  hang-replaced:
    expected: a new container within 30 s of the hang
    observed: "{observedSeconds}"
    happened: No new container was running 30 s after the hang.
    next: Does the liveness probe fail after the hang? If it does, add up its `periodSeconds` × `failureThreshold`, its `timeoutSeconds` and the grace period.
  delay-leaves-gap:
    expected: a hung container is replaced within 30 s, even after a fast start
    observed: the application can be up at {startSeconds} s and hang at {hangSeconds} s, but liveness begins at {delaySeconds} s
    happened: A hang at {hangSeconds} s goes unnoticed, because the liveness probe begins at {delaySeconds} s.
    next: Which kind of probe waits only as long as the start takes?
  too-patient:
    expected: a hung container is replaced within 30 s
    observed: the liveness probe allows {failureThreshold} failures, or {patienceSeconds} s
    happened: The hung container kept running, under a liveness probe that tolerates {patienceSeconds} s of failures.
    next: Which probe needs that patience, and which does not?
  one-second-late:
    expected: a new container within 30 s of the hang
    observed: with periodSeconds {periodSeconds}, failureThreshold {failureThreshold} and timeoutSeconds {timeoutSeconds} detection alone can take {patienceSeconds} s, and the grace period follows
    happened: No new container was running 30 s after the hang.
    next: Add up the liveness probe's `periodSeconds` × `failureThreshold`, its `timeoutSeconds` and the grace period.
  port-only:
    expected: a hung container is replaced within 30 s
    observed: the tcpSocket probe kept succeeding
    happened: A hung container still passes the `tcpSocket` probe.
    next: The hung application still accepts connections, so what would a probe have to ask for to notice?
  no-liveness:
    expected: a hung container is replaced within 30 s
    observed: there is no liveness probe
    happened: Nothing restarts the container when it hangs.
    next: Read the probes in `kubectl describe pod`. Which of them still runs after the application has started?
  never-up:
    expected: the application starts, so that a hang can be tested
    observed: it was killed before it finished starting
    happened: The container was killed before a hang could be tested.
    next: First let it survive a start of 200 seconds.
  serves:
    expected: a ready endpoint within 30 s after the app listens
    observed: "{observedSeconds}"
    happened: The application had listened for 30 s, and its Pod was still not ready.
    next: Look for failed probes in the Pod's events, and check each probe's delay and period.
  same-app:
    expected: Deployment app with its image, arguments and environment, and Service app
    observed: "{what}"
    happened: "More than the probes changed: {what}."
    next: Undo that change.
  survives-start/fields:
    expected: a start of 200 s survives
    observed: the {probe} probe allows {budgetSeconds} s
    happened: A start of 200 s would be cut short after {budgetSeconds} s.
    next: Which kind of probe can wait that long without delaying the detection of a hang?
  hang-replaced/fields:
    expected: a hung container is replaced within 30 s
    observed: these settings can take {seconds} s
    happened: With unlucky timing, replacing a hung container would take {seconds} s.
    next: Add up the liveness probe's `periodSeconds` × `failureThreshold`, its `timeoutSeconds` and the grace period.
  serves/killed:
    expected: a ready endpoint within 30 s after the app listens
    observed: it was killed before it was up
    happened: The container was killed before the application listened.
    next: First let it survive a start of 200 seconds.
  serves/fields:
    expected: a ready endpoint within 30 s after the app listens
    observed: the next probe may come {seconds} s later
    happened: With unlucky timing, the Pod would become ready {seconds} s after the application listens.
    next: Readiness waits for the next successful probe. Check each probe's delay and period.
phrases:
  not-replaced: the hung container was still there
  replaced-after: after {seconds} s
  not-ready: "{seconds} s after it listened it was not ready"
story:
  starts: a container starts; this start takes {startSeconds} s
  hangs: the app hangs
  starts-again: the new container starts; this start takes {secondStartSeconds} s
  Unhealthy: "{object}: {message}"
  Killing: "{object}: {message}"
  Started: "{object}: a container starts"
hints:
  - One probe cannot both wait for a slow start and react quickly to a hang. Which kind of probe holds the others back?
  - Give a startup probe a budget (failureThreshold × periodSeconds) of more than 200 seconds. Then shorten the liveness probe so that detection and the grace period fit into 30 seconds.
  - "Add a `startupProbe` with the same `httpGet`, `periodSeconds: 10` and `failureThreshold: 21`. Set the liveness probe's `periodSeconds` to 5, which gives 3 × 5 + 1 + 5 = 21 seconds."
simplified:
  - This kubelet does not have the bug kubernetes/kubernetes#141155, which lets the liveness probe of a restarted container run before its startup probe.
  - Start times are spread evenly between 40 and 200 seconds. Real applications occasionally take far longer than usual.
  - The hung application does not exit when asked, so it is killed when the grace period ends.

terms:
  - { term: preStop hook, chinese: 终止前钩子 }
  - { term: endpoint, chinese: 端点 }
  - { term: rolling update, chinese: 滚动更新 }
steps:
  no-lost: "**Roll out without one angry customer:** edit the file, then press Apply. The shop serves `/ready` on port 8080, and traffic takes up to 3 seconds to move."
  never-fewer, in-time: "**Keep four Pods ready throughout,** and finish within 3 minutes. Beside `replicas`, `strategy: {rollingUpdate: {maxUnavailable: 1}}` lets one be missing."
  first: Think back to the rollout before your repair.
  lost: The application takes a moment to start, and exits 0.1 seconds after SIGTERM.
predictions:
  first:
    ask: With the original `web.yaml`, what happens first when an old Pod is deleted?
    options:
      rules: kube-proxy stops sending it connections
      signal: the application receives SIGTERM
  lost:
    ask: With the original `web.yaml`, when are requests lost?
    options:
      none: at no point in the rollout
      start: only while new Pods start
      both: while new Pods start and while old Pods stop
checks:
  predict-first:
    title: "Prediction: what happens first"
    proves: The kubelet does not wait for kube-proxy, which has more steps before it can act.
  predict-lost:
    title: "Prediction: when requests are lost"
    proves: New Pods get traffic before they listen, and old Pods get it after they exit.
  no-lost:
    title: No request is lost
    proves: The readiness probe protects new Pods, and the pause keeps old Pods serving until every proxy has updated.
  in-time:
    title: Done in 3 minutes
    proves: The pause is short enough for the rollout to finish promptly.
  never-fewer:
    title: Always four ready
    proves: "With maxUnavailable: 0, a new Pod must be ready before an old one is deleted."
  same-app:
    title: Same application
    proves: For clients that open a connection for each request, the Deployment's settings are enough, with no change to the application.
messages:
  predict-first/rules:
    expected: the application receives SIGTERM
    observed: "you predicted: kube-proxy stops sending first"
    next: The kubelet acts on the deletion directly, whereas kube-proxy must wait for the EndpointSlice to change. Compare the two times in the log of the run.
  predict-lost/none:
    expected: while new Pods start and while old Pods stop
    observed: "you predicted: at no point"
    next: A rolling update counts ready Pods but does not track traffic. Run the original file and see when requests fail.
  predict-lost/start:
    expected: while new Pods start and while old Pods stop
    observed: "you predicted: only while new Pods start"
    next: The proxies keep using an old Pod briefly after it has exited. Look at the second after each exit in the log.
  no-lost:
    expected: 0 lost requests
    observed: "{lost} lost"
    happened: The rollout lost {lost} of the requests.
    next: Find the first lost request. Was its Pod starting or stopping?
  grace-only:
    expected: 0 lost requests
    observed: "{lost} lost, with a grace period of {graceSeconds} s"
    happened: Requests were lost despite a grace period of {graceSeconds} s.
    next: In the test run, measure the time from SIGTERM to the exit. Does this application use its grace period at all?
  capacity-only:
    expected: 0 lost requests
    observed: "{lost} lost, with maxUnavailable 0"
    happened: The rollout lost {lost} of the requests.
    next: Enough Pods are ready, so look at which Pods the failed requests go to, and when.
  no-readiness:
    expected: 0 lost requests
    observed: "{lost} lost while new Pods started"
    happened: "New Pods got requests while they were starting: {lost} lost."
    next: In the test run, compare when a new Pod gets its first request with when it can respond.
  no-pause:
    expected: 0 lost requests
    observed: "{lost} lost while old Pods stopped"
    happened: "Old Pods got requests after they had exited: {lost} lost."
    next: In the test run, compare when an old Pod exits with when its last request arrives.
  short-pause:
    expected: 0 lost requests
    observed: "{lost} lost, with a pause of {preStopSeconds} s"
    happened: "Requests still failed with a pause of {preStopSeconds} s: {lost} lost."
    next: Traffic moves away from some Pods later than from others, and the pause must outlast the slowest.
  no-grace:
    expected: 0 lost requests
    observed: "{lost} lost, with a grace period of {graceSeconds} s"
    happened: Requests were lost with a grace period of {graceSeconds} s.
    next: In the test run, note when SIGTERM comes. Did the hook get all the time that it asked for?
  recreate:
    expected: 0 lost requests
    observed: "{lost} lost, with the strategy Recreate"
    happened: The rollout lost {lost} of the requests.
    next: In the test run, count the Pods between the old version and the new one. Which setting chooses that order?
  in-time:
    expected: the old Pods are gone within 180 s
    observed: "{left} of them remain"
    happened: The old Pods were not all gone after 3 minutes.
    next: The rollout is stalled or slow. Run `kubectl get pods` to see whether new Pods are unready or old ones are still terminating.
  pause-too-long:
    expected: the old Pods are gone within 180 s
    observed: "{left} of them remain, and each sleeps for {preStopSeconds} s"
    happened: The old Pods were not all gone after 3 minutes.
    next: Compare how long each old Pod waits with the time that the slowest kube-proxy needs.
  budget-only:
    expected: at least 4 ready endpoints at all times
    observed: only {ready}, with a PodDisruptionBudget
    happened: Despite the PodDisruptionBudget, the number of ready endpoints fell to {ready}.
    next: A PodDisruptionBudget limits evictions, not rollouts. Read `RollingUpdateStrategy` in `kubectl describe deployment web`.
  never-fewer:
    expected: at least 4 ready endpoints at all times
    observed: only {ready}
    happened: The number of ready endpoints fell to {ready}.
    next: Read the strategy in `kubectl describe deployment web`. How many of the four Pods may it take away before their replacements are ready?
  same-app:
    expected: Deployment web with 4 replicas, its image, arguments and environment, and Service web
    observed: "{what}"
    happened: "The application or its Service changed: {what}."
    next: Undo that, and change only probes, hooks and the strategy.
  no-lost/no-readiness:
    expected: a new Pod gets requests only once it listens
    observed: there is no readiness probe
    happened: A new Pod would get requests before it listens.
    next: How could Kubernetes know when a new Pod listens?
  no-lost/no-pause:
    expected: an old Pod serves until every proxy has updated
    observed: there is no preStop hook, so SIGTERM comes immediately
    happened: An old Pod would get requests after it exits.
    next: SIGTERM arrives before kube-proxy stops sending requests. Which of the two can you delay?
  no-lost/short-pause:
    expected: an old Pod serves until every proxy has updated
    observed: it serves for {seconds} s
    happened: An old Pod would serve for only {seconds} s after its deletion.
    next: Compare that with the time that the slowest kube-proxy needs.
  in-time/fields:
    expected: the old Pods are gone within 180 s
    observed: each waits {seconds} s
    happened: Each old Pod would wait {seconds} s before it stops.
    next: Compare how long each old Pod waits with the time that the slowest kube-proxy needs.
  never-fewer/fields:
    expected: at least 4 ready endpoints at all times
    observed: maxUnavailable is {maxUnavailable}
    happened: A rollout could leave fewer than four ready endpoints.
    next: Read the strategy in `kubectl describe deployment web`. How many of the four Pods may it take away before their replacements are ready?
phrases:
  recreate: all, with Recreate
story:
  rollout: the rollout begins
  SignalSent: "SIG{signal} is sent to a container (× {count})"
  EndpointsWritten: "{ready} of {all} endpoints are ready"
  ContainerExited: a container exits with code {exitCode}
hints:
  - "You need three settings: one for starting Pods, one for stopping Pods, and one for the number of ready Pods."
  - Compare `web.yaml` with the manifest in the chapter. Look at `readinessProbe`, `lifecycle` and `strategy`.
  - "In the container, add a readiness probe on /ready and `lifecycle.preStop.sleep.seconds: 10`. In the Deployment's spec, set `strategy.rollingUpdate.maxUnavailable` to 0."
simplified:
  - This application accepts connections until it exits. Many real servers refuse them as soon as they receive SIGTERM.
  - Simulated requests take no time. A real application must also finish the requests that are in progress.
  - Each request here opens a new connection. If clients keep theirs, the application must also close them before it exits.

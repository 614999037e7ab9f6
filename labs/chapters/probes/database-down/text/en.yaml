terms:
  - { term: liveness probe, chinese: 存活探针 }
  - { term: readiness probe, chinese: 就绪探针 }
steps:
  restarted: Four replicas of `api` depend on a database that is about to go down. Their liveness probe calls `/healthz`, which also tests that database.
  recovery: The database returns after 90 to 150 seconds.
  no-restarts: Change `api.yaml` and press **Apply**, so that an outage of up to 150 seconds restarts no container. `/livez` tests only the process, whereas `/ready` and `/healthz` also test the database.
  withheld, errors-end, deadlock-seen: "Customers still reach Pods whose `/ready` fails: take those out of the Service within 30 seconds, and bring them back within 10 of the database's return. Afterwards, one container hangs, and must be killed within 60 seconds."
predictions:
  restarted:
    ask: With the original `api.yaml`, how many of the four Pods restart during the outage?
  recovery:
    ask: With the original `api.yaml`, when do the errors stop?
    options:
      at-once: As soon as the database returns
      soon: Within 10 seconds of its return
      late: More than 10 seconds after its return
checks:
  predict-restarted:
    title: "Prediction: how many Pods restart"
    proves: A shared dependency fails the probe of every replica at once.
  predict-recovery:
    title: "Prediction: when the errors stop"
    proves: Restart back-off makes the outage last longer than its cause.
  no-restarts:
    title: No container is killed because of the database
    proves: The liveness probe tests only what a restart can repair.
  withheld:
    title: No Pod is ready 30 seconds into the outage
    proves: The readiness probe keeps traffic away from Pods that cannot serve it.
  errors-end:
    title: Errors stop within 10 seconds after the database returns
    proves: The containers kept running, and the readiness probe runs often enough.
  deadlock-seen:
    title: A hung container is killed within 60 seconds
    proves: The liveness probe still detects a stuck process.
  same-app:
    title: The four replicas, image, arguments, environment and Service are unchanged
    proves: Only the probes changed.
messages:
  predict-restarted:
    expected: "{expected} of 4"
    observed: you predicted {answered}
    happened: You predicted {answered}, but {expected} of the 4 Pods restarted.
    next: Every replica's liveness probe tests the same database.
  predict-recovery/at-once:
    expected: more than 10 seconds after the database returns
    observed: "you predicted: immediately"
    happened: Requests kept failing after the database returned.
    next: After several restarts, the containers are in CrashLoopBackOff and must wait out their delay.
  predict-recovery/soon:
    expected: more than 10 seconds after the database returns
    observed: "you predicted: within 10 s"
    happened: Requests were still failing 10 s after the database returned.
    next: "The back-off doubles with each restart: 10, 20, 40, then 80 seconds."
  no-restarts:
    expected: no container is killed because of the database
    observed: "{pod} was killed {afterSeconds} s into the outage"
    happened: The kubelet killed a container {afterSeconds} s into the outage.
    next: Read the `Unhealthy` events. Which probe failed, and could a restart repair the cause?
  timeout-only:
    expected: no container is killed because of the database
    observed: "{pod} was killed {afterSeconds} s into the outage, with timeoutSeconds {timeoutSeconds}"
    happened: Despite a timeout of {timeoutSeconds} s, the kubelet killed a container {afterSeconds} s into the outage.
    next: Read the `Unhealthy` events. Did the probe time out, or fail at once?
  liveness-on-database:
    expected: no container is killed because of the database
    observed: "{pod} was killed {afterSeconds} s into the outage, when its liveness probe got 503"
    happened: The kubelet killed a container {afterSeconds} s into the outage, when its liveness probe got 503.
    next: That probe runs whatever the readiness probe reports. Which path succeeds without the database?
  withheld:
    expected: no ready endpoint 30 s into the outage
    observed: "{ready} Pods that could not serve were still ready"
    happened: "{ready} of the 4 Pods still received requests 30 s into the outage."
    next: Does the readiness probe test the database, and does `periodSeconds` × `failureThreshold` fit into 30 seconds?
  no-probes:
    expected: no ready endpoint 30 s into the outage
    observed: "{ready} Pods were still ready, because they have no probes"
    happened: "{ready} of the 4 Pods still received requests 30 s into the outage."
    next: Which kind of probe can withhold traffic without a restart?
  no-readiness:
    expected: no ready endpoint 30 s into the outage
    observed: "{ready} Pods were still ready, because they have no readiness probe"
    happened: "{ready} of the 4 Pods still received requests 30 s into the outage."
    next: Which kind of probe can withhold traffic without a restart?
  errors-end:
    expected: no errors later than 10 s after the database returns
    observed: the last error came after {lateSeconds} s
    happened: Requests kept failing for {lateSeconds} s after the database returned.
    next: Compare the readiness probe's `successThreshold` × `periodSeconds` with the 10 seconds.
  never-ready:
    expected: ready Pods while the database is up
    observed: some were not ready even before the outage
    happened: Some Pods were not ready even before the outage.
    next: Read the errors of the probes in `kubectl get events --field-selector reason=Unhealthy`, and check their delays.
  slow-return:
    expected: no errors later than 10 s after the database returns
    observed: the last error came after {lateSeconds} s, and readiness needs up to {returnSeconds} s
    happened: Requests kept failing for {lateSeconds} s after the database returned.
    next: Compare the readiness probe's `successThreshold` × `periodSeconds` with the 10 seconds.
  restart-delays-return:
    expected: no errors later than 10 s after the database returns
    observed: the last error came after {lateSeconds} s, while containers were in back-off
    happened: Requests kept failing for {lateSeconds} s after the database returned, while killed containers waited to restart.
    next: Fix the liveness probe first.
  deadlock-seen:
    expected: the hung container of {pod} is killed within 60 s
    observed: it was still running
    happened: The hung container was still running after 60 s.
    next: Look for failed probes after the hang. Are there none, or do they come too slowly?
  too-patient:
    expected: the hung container of {pod} is killed within 60 s
    observed: the liveness probe allows {failureThreshold} failures, or {patienceSeconds} s
    happened: The hung container kept running, because its liveness probe tolerates {patienceSeconds} s of failures.
    next: A threshold that hides the outage hides a hang too. What else could tell them apart?
  no-liveness:
    expected: the hung container of {pod} is killed within 60 s
    observed: there is no liveness probe, so it stays hung
    happened: The hung container was never restarted.
    next: Which kind of probe gets a container restarted?
  same-app:
    expected: Deployment api with 4 replicas, its image, arguments and environment, and Service api
    observed: "{what}"
    happened: "More than the probes changed: {what}."
    next: Undo that change.
  no-restarts/fields:
    expected: no container is killed because of the database
    observed: the liveness probe uses {path}, which returns 503 without the database
    happened: The liveness probe would get 503 from `{path}` during the outage, and kill the container.
    next: Which path succeeds without the database?
  no-restarts/startup:
    expected: no container is killed because of the database
    observed: the startup probe uses {path}, so it kills a container that starts during the outage after {budgetSeconds} s
    happened: A container that starts during the outage would be killed after {budgetSeconds} s by its startup probe on `{path}`.
    next: Which path succeeds without the database?
  deadlock-seen/fields:
    expected: a hung container is killed within 60 s
    observed: these settings can take {seconds} s
    happened: With unlucky timing, a hung container would keep running for {seconds} s.
    next: Count periodSeconds × failureThreshold + timeoutSeconds, any initial delay that is left, and a longer grace period. Shorten one of them.
  withheld/none:
    expected: no ready endpoint 30 s into the outage
    observed: there is no readiness probe
    happened: The Pods would stay ready throughout the outage.
    next: Which kind of probe can withhold traffic without a restart?
  withheld/fields:
    expected: no ready endpoint 30 s into the outage
    observed: the readiness probe does not test the database, or takes {seconds} s
    happened: A Pod could still be ready 30 s into the outage.
    next: Does the readiness probe test the database, and does `periodSeconds` × `failureThreshold` fit into 30 seconds?
  errors-end/fields:
    expected: no errors later than 10 s after the database returns
    observed: readiness needs up to {returnSeconds} s to notice
    happened: With unlucky timing, requests would fail for {returnSeconds} s after the database returns.
    next: Compare the readiness probe's `successThreshold` × `periodSeconds` with the 10 seconds.
  deadlock-seen/port:
    expected: a hung container is killed within 60 s
    observed: the liveness probe only opens a connection
    happened: A hung container would still pass the liveness probe, which only opens a connection.
    next: The kernel accepts connections for a hung process. Which mechanism needs a response from the application?
  deadlock-seen/startup:
    expected: a hung container is killed within 60 s
    observed: the startup probe uses {path}, so a container that starts during the outage can hang for up to {budgetSeconds} s
    happened: A container that starts during the outage could hang unnoticed for {budgetSeconds} s.
    next: The liveness probe waits for the startup probe to succeed. Which path succeeds without the database?
phrases:
  one-pod: one Pod
story:
  down: the database goes down
  up: the database returns
  hangs: one Pod hangs
  Unhealthy: "{object}: {message}"
  Killing: "{object}: {message}"
  Started: "{object}: a container starts"
hints:
  - Ask whether restarting a container can bring the database back. If it cannot, the liveness probe should not test the database.
  - "You need two probes with different paths: liveness for the process alone, and readiness for the database too."
  - "Point the liveness probe at /livez. Add a `readinessProbe` on /ready with `periodSeconds: 3` and `failureThreshold: 2`."
simplified:
  - A request to a Service without ready endpoints is refused immediately.
  - The simulated database is either up or down. Real databases also fail partially or become slow.

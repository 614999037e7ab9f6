terms:
  - { term: probe mechanism, chinese: 检查机制 }
  - { term: liveness probe, chinese: 存活探针 }
steps:
  web: Four applications sometimes fail unnoticed, and each needs a liveness probe that reacts within 60 seconds. Start with `web`, which serves HTTP on port 8080 and reports its health at `/healthz`, and press **Apply**.
  queue: "`queue` speaks its own protocol on port 9000, so it would not understand an HTTP request. Give it a liveness probe that notices when it stops accepting connections."
  rpc: "`rpc` serves gRPC on port 50051, including the standard health service. Give it a liveness probe that also notices a hang."
  batch: "`batch` has no port, but updates `/tmp/heartbeat` every 5 seconds while it works. Build its probe from the shell command `test $(( $(date +%s) - $(stat -c %Y FILE) )) -lt SECONDS`."
  redirect: A colleague's probe for `web` still uses an old path.
predictions:
  redirect:
    ask: An `httpGet` probe requests `/old` and gets a 301 redirect to `/`, which returns 200. How does the kubelet count this probe?
    options:
      success: As a success
      failure: As a failure
      nothing: As neither
checks:
  redirect:
    title: "Prediction: how a redirect counts"
    proves: The kubelet follows a redirect to the same host, and the final response decides.
  web:
    title: "`web` is restarted when it fails, and only then"
    proves: httpGet needs a response, so it detects a hang behind an open port.
  queue:
    title: "`queue` is restarted when it fails, and only then"
    proves: tcpSocket detects a closed port without knowing the protocol.
  rpc:
    title: "`rpc` is restarted when it fails, and only then"
    proves: grpc calls the health service, so it detects NOT_SERVING behind an open port.
  batch:
    title: "`batch` is restarted when it fails, and only then"
    proves: exec can test anything that a command can, such as the age of a file.
  same-apps:
    title: Only the probes of the four applications change
    proves: Only the probes changed.
messages:
  redirect/failure:
    expected: a success
    observed: you predicted a failure
    next: The kubelet follows the redirect and gets 200 from /. Try /old as the probe's path, and watch the RESTARTS column.
  redirect/nothing:
    expected: a success
    observed: you predicted neither
    next: The kubelet follows the redirect within the same probe, and the final response decides. Try /old as the probe's path.
  web/port-only:
    expected: web is killed within 60 s of its fault
    observed: the tcpSocket probe kept succeeding
    happened: "`web` failed, but still passed its `tcpSocket` probe."
    next: "The port stays open after the fault. Which mechanism needs a real response from this kind of server?"
  rpc/port-only:
    expected: rpc is killed within 60 s of its fault
    observed: the tcpSocket probe kept succeeding
    happened: "`rpc` failed, but still passed its `tcpSocket` probe."
    next: "The port stays open after the fault. Which mechanism needs a real response from this kind of server?"
  queue/port-only:
    expected: queue is killed within 60 s of its fault
    observed: the probe kept succeeding
    next: Does your probe test something that stops working when this application fails?
  batch/port-only:
    expected: batch is killed within 60 s of its fault
    observed: the probe tests a port
    next: This application has no port. What is the only sign that it is working?
  web:
    expected: web is killed within 60 s of its fault, and at no other time
    observed: 60 s after the fault nothing had happened
    next: The probe did not detect the fault in time. Check its mechanism, then its period and threshold.
  web/no-liveness:
    expected: web is killed within 60 s of its fault
    observed: web has no liveness probe
    happened: "`web` failed, and has no liveness probe to notice it."
    next: Add a `livenessProbe` to its container, with `httpGet`, `tcpSocket`, `grpc` or `exec`.
  web/late:
    expected: web is killed within 60 s of its fault
    observed: the probe can take {patienceSeconds} s
    next: The probe reacts too slowly. Bring periodSeconds × failureThreshold + timeoutSeconds below 60.
  web/blind:
    expected: web is killed within 60 s of its fault
    observed: the probe kept succeeding
    next: Does your probe test something that stops working when this application fails?
  queue:
    expected: queue is killed within 60 s of its fault, and at no other time
    observed: 60 s after the fault nothing had happened
    next: The probe did not detect the fault in time. Check its mechanism, then its period and threshold.
  queue/no-liveness:
    expected: queue is killed within 60 s of its fault
    observed: queue has no liveness probe
    happened: "`queue` failed, and has no liveness probe to notice it."
    next: Add a `livenessProbe` to its container, with `httpGet`, `tcpSocket`, `grpc` or `exec`.
  queue/late:
    expected: queue is killed within 60 s of its fault
    observed: the probe can take {patienceSeconds} s
    next: The probe reacts too slowly. Bring periodSeconds × failureThreshold + timeoutSeconds below 60.
  queue/blind:
    expected: queue is killed within 60 s of its fault
    observed: the probe kept succeeding
    next: Does your probe test something that stops working when this application fails?
  rpc:
    expected: rpc is killed within 60 s of its fault, and at no other time
    observed: 60 s after the fault nothing had happened
    next: The probe did not detect the fault in time. Check its mechanism, then its period and threshold.
  rpc/no-liveness:
    expected: rpc is killed within 60 s of its fault
    observed: rpc has no liveness probe
    happened: "`rpc` failed, and has no liveness probe to notice it."
    next: Add a `livenessProbe` to its container, with `httpGet`, `tcpSocket`, `grpc` or `exec`.
  rpc/late:
    expected: rpc is killed within 60 s of its fault
    observed: the probe can take {patienceSeconds} s
    next: The probe reacts too slowly. Bring periodSeconds × failureThreshold + timeoutSeconds below 60.
  rpc/blind:
    expected: rpc is killed within 60 s of its fault
    observed: the probe kept succeeding
    next: Does your probe test something that stops working when this application fails?
  batch:
    expected: batch is killed within 60 s of its fault, and at no other time
    observed: 60 s after the fault nothing had happened
    next: The probe did not detect the fault in time. Check its mechanism, then its period and threshold.
  batch/no-liveness:
    expected: batch is killed within 60 s of its fault
    observed: batch has no liveness probe
    happened: "`batch` failed, and has no liveness probe to notice it."
    next: Add a `livenessProbe` to its container, with `httpGet`, `tcpSocket`, `grpc` or `exec`.
  batch/late:
    expected: batch is killed within 60 s of its fault
    observed: the probe can take {patienceSeconds} s
    next: The probe reacts too slowly. Bring periodSeconds × failureThreshold + timeoutSeconds below 60.
  batch/blind:
    expected: batch is killed within 60 s of its fault
    observed: the probe kept succeeding
    next: Run `ls -l /tmp/heartbeat` in the container twice, some seconds apart. What would stop changing if the worker hung, and what would not?
  same-apps:
    expected: Deployments web, queue, rpc and batch with their images, arguments and environment
    observed: "{what}"
    next: Something other than the probes changed. Undo that change.
  worst-case:
    expected: "{app} is killed within 60 s of its fault"
    observed: these settings can take {seconds} s
    next: Count periodSeconds × failureThreshold + timeoutSeconds, any initial delay that is left, and a longer grace period on the probe. Shorten one of them.
  other-mechanism:
    expected: a probe mechanism that suits {app}
    observed: "{asked}"
    next: The probe does not match the application's protocol or port.
  too-late:
    expected: "{app} is killed within 60 s of its fault"
    observed: the probe had not failed often enough by then
    next: Add up everything that comes before the kill, including a startup probe's delay and any age that your command tolerates.
  unready:
    expected: "{app} is ready while it is healthy"
    observed: it did not become ready
    next: Read the error of its readiness or startup probe in `kubectl get events --field-selector reason=Unhealthy`.
phrases:
  on-port: "{mechanism} on port {port}"
story:
  web-hangs: "web hangs: it accepts connections but does not respond"
  web-breaks: web returns status 500
  web-slow: web briefly takes 600 ms longer to respond
  queue-closes: queue closes its port
  rpc-breaks: rpc reports NOT_SERVING
  rpc-hangs: rpc hangs
  batch-hangs: batch stops making progress
  Unhealthy: "{object}: {message}"
  Killing: "{object}: {message}"
  Started: "{object}: a container starts"
hints:
  - Each of the four mechanisms suits exactly one application. Start from the protocol that each one speaks.
  - Use httpGet for HTTP, grpc for gRPC, tcpSocket for any other TCP protocol, and exec where there is no port. The task shows how to test a file's age.
  - 'web: httpGet /healthz on 8080. queue: tcpSocket on 9000. rpc: grpc on 50051. batch: exec with `[sh, -c, "test $(( $(date +%s) - $(stat -c %Y /tmp/heartbeat) )) -lt 20"]`.'
simplified:
  - An `exec` probe should only read files, because the simulation discards what it writes or deletes.
  - A hung TCP server still accepts connections, which only a probe that speaks its protocol could detect. The grader therefore closes queue's port instead.
  - The simulated containers have a small set of commands, including sh, test, find, stat, date and cat.
